// SPDX-License-Identifier: Apache-2.0

/**
 * Acceptance tests of the gossip service. They call its public API on nodes that have their own
 * threads and are linked in memory.
 *
 * <p>The following lists name the tests of the service in Fabric v3.1.5's {@code gossip/gossip}
 * directory, followed by the classes that check the same behavior. Where {@code
 * docs/differences.md} lists a difference, the classes check Hearsay's behavior.
 *
 * <p>From {@code gossip_test.go}:
 *
 * <ul>
 *   <li>{@code TestMembership}, {@code TestMembershipConvergence}, {@code
 *       TestMembershipRequestSpoofing}, {@code TestMembershipMetrics}: {@code PeerDiscoveryTest}
 *   <li>{@code TestDissemination}, {@code TestDisseminateAll2All}, {@code TestPull}, {@code
 *       TestNoMessagesSelfLoop}, {@code TestDataLeakage}: {@code ChannelDisseminationTest}
 *   <li>{@code TestLeaveChannel}: {@code ServiceChannelsTest}
 *   <li>{@code TestConnectToAnchorPeers}: {@code SeedPeersTest}
 *   <li>{@code TestSendByCriteria}: {@code SendByCriteriaTest}, {@code ServiceMessagesTest}, {@code
 *       ServiceChannelsTest}
 *   <li>{@code TestIdentityExpiration}: {@code InvalidIdentitiesTest}
 * </ul>
 *
 * <p>From {@code orgs_test.go}:
 *
 * <ul>
 *   <li>{@code TestMultipleOrgEndpointLeakage}: {@code TwoOrganizationsTest}
 *   <li>{@code TestConfidentiality}: {@code ConfidentialityTest}
 * </ul>
 *
 * <p>From {@code anchor_test.go}:
 *
 * <ul>
 *   <li>{@code TestAnchorPeer}, {@code TestBootstrapPeerMisConfiguration}: {@code SeedPeersTest}
 * </ul>
 */
@NullMarked
package dev.hearsay.application.acceptance;

import org.jspecify.annotations.NullMarked;
