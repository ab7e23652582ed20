// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Sha256;
import dev.hearsay.domain.policy.Principal;
import dev.hearsay.domain.policy.Principal.Exactly;
import dev.hearsay.domain.policy.Principal.InRole;
import dev.hearsay.domain.policy.Principal.InUnit;
import dev.hearsay.domain.policy.Principal.Role;
import dev.hearsay.domain.policy.Signers;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/**
 * The part of {@link CryptoContract} about what policies see: the roles and organizational units of
 * members, and the signers of a configuration update (identities §3.5).
 */
abstract class CryptoRoleContract extends CryptoCertificateContract {

  // ---- units that decide who is a member

  @Test
  void memberNeedsARole() {
    for (String unit : List.of("sales", "peers", "Peer")) {
      assertNoMember(
          "a certificate without a role, whose only organizational unit is '" + unit + "'",
          member.with(valid -> valid.withUnits(unit)));
    }
    assertNoMember(
        "a certificate that has a role only in its common name",
        member.with(valid -> valid.withUnits().withCommonName("peer")));
    assertNoMember(
        "a certificate whose common name imitates an organizational unit",
        member.with(valid -> valid.withUnits().withCommonName("member,OU=peer")));
  }

  @Test
  void memberHasOnlyOneRole() {
    assertNoMember(
        "a certificate with two roles",
        org,
        member.with(same -> same.withUnits("sales", "peer")),
        member.with(same -> same.withUnits("admin", "peer")));
    assertNoMember(
        "a certificate with two roles in one RDN",
        org,
        member.with(same -> same.withUnits("hr+peer+sales")),
        member.with(same -> same.withUnits("hr+peer+admin")));
  }

  @Test
  void onlyTheConfiguredCaAssignsARole() {
    TestCertificate other = TestCertificate.root("other ca", algorithm.newKey());
    for (TestMsp msp :
        List.of(org.withRoots(org.root(), other), org.withRoots(other, org.root()))) {
      assertNoMember(
          "a certificate with a role that only another CA may assign",
          msp.withRole(Role.PEER, new TestMsp.Unit("peer", org.root())),
          member,
          member.with(valid -> valid.withIssuer(other)));
    }
  }

  @Test
  void memberNeedsARequiredUnit() {
    needs(CryptoFeature.ORGANIZATIONAL_UNITS);
    TestCertificate other = TestCertificate.root("other ca", algorithm.newKey());
    TestMsp msp = org.withRoots(org.root(), other).withRequiredUnit("sales", org.root());
    TestMember valid = member.with(same -> same.withUnits("peer", "sales"));
    assertNoMember(
        "a certificate without an organizational unit that the MSP requires",
        msp,
        valid,
        valid.with(same -> same.withUnits("peer", "hr")));
    assertNoMember(
        "a certificate with a required organizational unit that only another CA may assign",
        msp,
        valid,
        valid.with(same -> same.withIssuer(other)));
  }

  // ---- principals

  /** Asks whether a member of {@link #CHANNEL} matches a principal. */
  private Answers matches(TestMember signer, Principal.OfMember principal) {
    return node.matches(CHANNEL, signer, principal);
  }

  private InRole inRole(Role role) {
    return new InRole(org.org(), role);
  }

  @Test
  void memberHasOnlyTheRoleInItsCertificate() {
    for (Role actual : TestMsp.ROLES) {
      TestMember signer = org.newMember(actual);
      assertAccepted(actual + " as a MEMBER", matches(signer, inRole(Role.MEMBER)));
      for (Role other : EnumSet.complementOf(EnumSet.of(Role.MEMBER, actual))) {
        assertRejected(
            "a member with the role %s in the role %s".formatted(actual, other),
            matches(signer, inRole(actual)),
            matches(signer, inRole(other)));
      }
    }
  }

  @Test
  void roleAppliesOnlyInTheMembersOrganization() {
    for (Role role : Role.values()) {
      TestMember signer = role == Role.MEMBER ? member : org.newMember(role);
      assertRejected(
          "a member in the role " + role + " of another organization",
          matches(signer, inRole(role)),
          matches(signer, new InRole(local.org(), role)));
    }
  }

  @Test
  void mspDefinesTheUnitOfEachRole() {
    TestMember admin = member.with(same -> same.withUnits("board"));
    TestMember peer = member.with(same -> same.withUnits("admin", "peer"));
    node.join(channelWith(org.withRole(Role.ADMIN, new TestMsp.Unit("board", null))));
    assertRejected(
        "the unit 'admin' as an administrator, if the MSP defines another unit for that role",
        matches(admin, inRole(Role.ADMIN)).and(matches(peer, inRole(Role.PEER))),
        matches(peer, inRole(Role.ADMIN)));
  }

  @Test
  void unitsGrantNoRolesIfNodeOusAreDisabled() {
    TestMsp listing = org.withAdmin(org.newMember(Role.ADMIN));
    for (Role role : TestMsp.ROLES) {
      TestMember signer = org.newMember(role);
      assertRejected(
          "the role " + role + " in an MSP whose NodeOUs are disabled",
          askAfter(channelWith(listing), () -> matches(signer, inRole(role))),
          askAfter(channelWith(listing.withRolesDisabled()), () -> matches(signer, inRole(role))));
    }
    assertAccepted(
        "a member without a role in an MSP whose NodeOUs are disabled",
        admits(listing.withRolesDisabled(), member.with(TestCertificate::withUnits)));
  }

  @Test
  void onlyAListedCertificateIsAnAdministrator() {
    TestMember admin = org.newMember(Role.CLIENT);
    TestMember sameSerial = admin.with(same -> same.withKey(algorithm.newKey()));
    for (TestMsp msp : List.of(org.withAdmin(admin), org.withAdmin(admin).withRolesDisabled())) {
      node.join(channelWith(msp));
      assertRejected(
          "as an administrator a certificate that only has the name and serial of a listed one",
          matches(admin, inRole(Role.ADMIN)),
          matches(sameSerial, inRole(Role.ADMIN)));
    }
  }

  @Test
  void administratorIsListedPerChannel() {
    TestMember admin = org.newMember(Role.CLIENT);
    TestChannel listing = channelWith(org.withAdmin(admin));
    node.join(listing.withId(OTHER_CHANNEL));
    assertRejected(
        "as an administrator a certificate that only another channel lists",
        askAfter(listing, () -> matches(admin, inRole(Role.ADMIN))),
        askAfter(channel, () -> matches(admin, inRole(Role.ADMIN))));
  }

  @Test
  void localMspAssignsNoRolesInAChannel() {
    TestMember admin = local.newMember(Role.CLIENT);
    TestMsp listing = local.withAdmin(admin);
    node = newNode(listing, self);
    Supplier<Answers> isAdmin = () -> matches(admin, new InRole(local.org(), Role.ADMIN));
    assertRejected(
        "as a channel's administrator a certificate that only the local MSP lists",
        askAfter(channel.withApplication(listing.inChannel()), isAdmin),
        askAfter(channel, isAdmin));
  }

  @Test
  void revokedAdministratorDoesNotSign() {
    TestMember admin = org.newMember(Role.CLIENT);
    TestMsp listing = org.withAdmin(admin);
    Supplier<Answers> signs = () -> node.counts(CHANNEL, admin.sign(MESSAGE));
    assertRejected(
        "the signature of an administrator who is listed, but revoked",
        askAfter(channelWith(listing), signs),
        askAfter(channelWith(listing.revoking(admin)), signs));
  }

  @Test
  void identityPrincipalMatchesOnlyThatIdentity() {
    Answers valid = matches(member, new Exactly(member.identity()));
    TestMember sameSerial = member.with(same -> same.withKey(algorithm.newKey()));
    assertRejected(
        "a member as the identity of another member with the same name and serial",
        valid,
        matches(member, new Exactly(sameSerial.identity())));
    assertRejected(
        "a member as an identity with the same certificate, but another MSP ID",
        valid,
        matches(member, new Exactly(member.withOrg(local.org()).identity())));
  }

  @Test
  void unitPrincipalMatchesTheOrganizationUnitAndCa() {
    needs(CryptoFeature.ORGANIZATIONAL_UNITS);
    TestMember signer = member.with(same -> same.withUnits("peer", "sales"));
    Bytes chain = Bytes.wrap(Sha256.digest().digest(org.root().der().toArray()));
    Answers valid = matches(signer, new InUnit(org.org(), "sales", chain));
    assertRejected(
        "a member as part of an organizational unit that its certificate lacks",
        valid,
        matches(signer, new InUnit(org.org(), "hr", chain)));
    assertRejected(
        "a member as part of another organization's unit",
        valid,
        matches(signer, new InUnit(local.org(), "sales", chain)));
    for (Bytes otherChain : List.of(Damage.flipLastBit(chain), Bytes.EMPTY)) {
      assertRejected(
          "a member as part of an organizational unit with another certifiers identifier",
          valid,
          matches(signer, new InUnit(org.org(), "sales", otherChain)));
    }
  }

  // ---- several signers

  @Test
  void signerCountsOnce() {
    assertThat(node.signers(CHANNEL, member.sign(MESSAGE), member.sibling().sign(MESSAGE)).count())
        .as("signers() counts two members of one organization with the same name")
        .isEqualTo(2);
    SignedData signed = member.sign(MESSAGE);
    assertThat(node.signers(CHANNEL, signed, signed, member.sign(Bytes.EMPTY)).count())
        .as("signers() counts a signer once, however often and whatever it signs")
        .isEqualTo(1);
    for (TestMember same : encodingsOf(member)) {
      assertThat(node.signers(CHANNEL, signed, same.sign(MESSAGE)).count())
          .as("signers() counts a signer once, however its certificate is encoded")
          .isEqualTo(1);
    }
  }

  /** Returns a member, and the same member with its certificate encoded in other ways. */
  List<TestMember> encodingsOf(TestMember signer) {
    List<TestMember> encodings = new ArrayList<>();
    encodings.add(signer);
    encodings.add(signer.withPem(Bytes.utf8(signer.pem().toUtf8().replace("\n", "\r\n"))));
    if (algorithm.hasLowS()) {
      encodings.add(signer.with(TestCertificate::withOtherS));
    }
    return encodings;
  }

  @Test
  void eachSignatureIsVerifiedOnItsOwn() {
    TestMember admin = org.newMember(Role.ADMIN);
    Bytes signature = admin.key().sign(MESSAGE);
    SignedData forged = new SignedData(admin.identity(), Bytes.utf8("other data"), signature);
    SignedData first = orderer.sign(MESSAGE);
    SignedData last = self.sign(Bytes.utf8("its own data"));

    assertThat(node.signers(CHANNEL, first, forged, last).count())
        .as("signers() omits only the invalid signature among valid ones")
        .isEqualTo(2);

    Signers signers = node.signers(CHANNEL, forged, first, admin.sign(MESSAGE), last);
    assertThat(signers.count())
        .as("signers() counts a valid signature that follows an invalid one of the same signer")
        .isEqualTo(3);
    List<InRole> roles =
        List.of(
            new InRole(ordererOrg.org(), Role.ORDERER),
            inRole(Role.ADMIN),
            new InRole(local.org(), Role.PEER));
    for (int i = 0; i < roles.size(); i++) {
      for (InRole role : roles) {
        assertThat(signers.fits(i, role))
            .as("signers() keeps the signing order: signer %d matches %s", i, role)
            .isEqualTo(role.equals(roles.get(i)));
      }
    }
  }
}
