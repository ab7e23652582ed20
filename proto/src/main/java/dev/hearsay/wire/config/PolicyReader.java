// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.config;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.policy.Policy;
import dev.hearsay.domain.policy.PolicyGroup;
import dev.hearsay.domain.policy.Principal;
import dev.hearsay.domain.policy.Rule;
import dev.hearsay.wire.BoundedParser;
import dev.hearsay.wire.BoundedParser.TooManyFieldsException;
import dev.hearsay.wire.ZeroCopy;
import dev.hearsay.wire.common.CombinedPrincipal;
import dev.hearsay.wire.common.ConfigGroup;
import dev.hearsay.wire.common.ImplicitMetaPolicy;
import dev.hearsay.wire.common.MSPIdentityAnonymity;
import dev.hearsay.wire.common.MSPIdentityAnonymity.MSPIdentityAnonymityType;
import dev.hearsay.wire.common.MSPPrincipal;
import dev.hearsay.wire.common.MSPRole;
import dev.hearsay.wire.common.OrganizationUnit;
import dev.hearsay.wire.common.Policy.PolicyType;
import dev.hearsay.wire.common.SignaturePolicy;
import dev.hearsay.wire.common.SignaturePolicyEnvelope;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A reader for channel and collection policies. */
final class PolicyReader {

  /**
   * The maximum nesting depth of combined principals. Protobuf already limits the depth of rules.
   */
  private static final int MAX_DEPTH = 20;

  private static final Policy.OfSigners NEVER_SATISFIED =
      Policy.OfSigners.one(new Principal.Nobody());

  private final BoundedParser parser;

  /**
   * Creates a reader for the policies in one input. All these policies share the memory budget of
   * that input's parser.
   */
  PolicyReader(BoundedParser parser) {
    this.parser = parser;
  }

  /**
   * Reads the policies of a group and of all its subgroups.
   *
   * @param path the group's path, for error messages
   * @throws UnusableConfigException if a policy is malformed; the message identifies the policy
   */
  PolicyGroup read(String path, ConfigGroup group) {
    Map<String, Policy> policies = new TreeMap<>();
    new TreeMap<>(group.getPoliciesMap())
        .forEach((name, policy) -> policies.put(name, read(path, name, policy.getPolicy())));
    Map<String, PolicyGroup> groups = new TreeMap<>();
    new TreeMap<>(group.getGroupsMap())
        .forEach((name, below) -> groups.put(name, read(path(path, name), below)));
    return new PolicyGroup(policies, groups);
  }

  /**
   * Builds the path of a policy or subgroup and charges it to the memory budget, because every such
   * path repeats the path of the enclosing group.
   */
  private String path(String group, String member) {
    try {
      parser.spend(2L * (group.length() + member.length()));
    } catch (TooManyFieldsException tooComplex) {
      throw UnusableConfigException.tooComplex(tooComplex);
    }
    return group + "/" + member;
  }

  private Policy read(String group, String name, dev.hearsay.wire.common.Policy policy) {
    String path = path(group, name);
    try {
      return switch (policy.getType()) {
        case PolicyType.SIGNATURE_VALUE ->
            ofSigners(
                parser.parse(SignaturePolicyEnvelope.getDefaultInstance(), policy.getValue()));
        case PolicyType.IMPLICIT_META_VALUE ->
            ofGroups(
                group, parser.parse(ImplicitMetaPolicy.getDefaultInstance(), policy.getValue()));
        default ->
            throw new UnusableConfigException(
                "policy " + path + " has the unknown type " + policy.getType());
      };
    } catch (UnusableConfigException unusable) {
      throw unusable;
    } catch (TooManyFieldsException tooComplex) {
      throw UnusableConfigException.tooComplex(tooComplex);
    } catch (InvalidProtocolBufferException | IllegalArgumentException wrong) {
      throw new UnusableConfigException("policy " + path + ": " + wrong.getMessage(), wrong);
    }
  }

  /**
   * Reads the signature policy of a collection. As in Fabric v3.1.6, a policy with a negative count
   * admits nobody. A channel's policy may have such a count, because stored ledgers can contain
   * one.
   *
   * @param name the policy's name, for error messages
   * @throws UnusableConfigException if the policy is malformed; the message identifies the policy
   */
  Policy.OfSigners readSignaturePolicy(String name, SignaturePolicyEnvelope policy) {
    try {
      return hasNegativeCount(policy.getRule()) ? NEVER_SATISFIED : ofSigners(policy);
    } catch (TooManyFieldsException tooComplex) {
      throw UnusableConfigException.tooComplex(tooComplex);
    } catch (IllegalArgumentException wrong) {
      throw new UnusableConfigException("policy " + name + ": " + wrong.getMessage(), wrong);
    }
  }

  private static boolean hasNegativeCount(SignaturePolicy rule) {
    boolean found = rule.getNOutOf().getN() < 0;
    // A stream for each rule would allocate more than the parser's budget allows.
    for (int i = 0; !found && i < rule.getNOutOf().getRulesCount(); i++) {
      found = hasNegativeCount(rule.getNOutOf().getRules(i));
    }
    return found;
  }

  /** Fabric loads a policy with an unknown rule, so it must not make the configuration unusable. */
  private static Policy ofGroups(String group, ImplicitMetaPolicy wire) {
    String policy = fromGroup(group, wire.getSubPolicy());
    return switch (wire.getRule()) {
      case ANY -> new Policy.OfGroups(policy, Policy.Share.ANY);
      case ALL -> new Policy.OfGroups(policy, Policy.Share.ALL);
      case MAJORITY -> new Policy.OfGroups(policy, Policy.Share.MAJORITY);
      case UNRECOGNIZED -> NEVER_SATISFIED;
    };
  }

  /**
   * Makes an absolute policy path relative to {@code group}. Returns an empty string if the path is
   * outside the group.
   */
  private static String fromGroup(String group, String policy) {
    if (!policy.startsWith("/")) {
      return policy;
    }
    return policy.startsWith(group + "/") ? policy.substring(group.length()) : "";
  }

  private Policy.OfSigners ofSigners(SignaturePolicyEnvelope wire) throws TooManyFieldsException {
    if (wire.getVersion() != 0) {
      throw new IllegalArgumentException("unknown version " + wire.getVersion());
    }
    return new Policy.OfSigners(rule(wire.getRule()), principals(wire.getIdentitiesList(), 0));
  }

  private List<Principal> principals(List<MSPPrincipal> wire, int depth)
      throws TooManyFieldsException {
    List<Principal> principals = new ArrayList<>(wire.size());
    for (MSPPrincipal principal : wire) {
      principals.add(principal(principal, depth));
    }
    return principals;
  }

  private static Rule rule(SignaturePolicy wire) {
    return switch (wire.getTypeCase()) {
      case SIGNED_BY -> new Rule.SignedBy(wire.getSignedBy());
      case N_OUT_OF -> {
        List<Rule> rules = new ArrayList<>();
        wire.getNOutOf().getRulesList().forEach(rule -> rules.add(rule(rule)));
        yield new Rule.AtLeast(wire.getNOutOf().getN(), rules);
      }
      case TYPE_NOT_SET -> throw new IllegalArgumentException("a rule is empty");
    };
  }

  /**
   * Reads a principal. An unreadable principal matches no identity, and the rest of the policy
   * still applies.
   */
  private Principal principal(MSPPrincipal wire, int depth) throws TooManyFieldsException {
    ByteString bytes = wire.getPrincipal();
    try {
      return switch (wire.getPrincipalClassification()) {
        case ROLE -> inRole(parser.parse(MSPRole.getDefaultInstance(), bytes));
        case ORGANIZATION_UNIT ->
            inUnit(parser.parse(OrganizationUnit.getDefaultInstance(), bytes));
        case IDENTITY -> new Principal.Exactly(new PeerIdentity(ZeroCopy.toBytes(bytes).compact()));
        case ANONYMITY -> anonymity(parser.parse(MSPIdentityAnonymity.getDefaultInstance(), bytes));
        case COMBINED ->
            combined(parser.parse(CombinedPrincipal.getDefaultInstance(), bytes), depth + 1);
        case UNRECOGNIZED -> new Principal.Nobody();
      };
    } catch (TooManyFieldsException tooComplex) {
      throw tooComplex;
    } catch (InvalidProtocolBufferException unreadable) {
      return new Principal.Nobody();
    }
  }

  private static Principal inRole(MSPRole wire) {
    OrgId org = new OrgId(wire.getMspIdentifier());
    return switch (wire.getRole()) {
      case MEMBER -> new Principal.InRole(org, Principal.Role.MEMBER);
      case ADMIN -> new Principal.InRole(org, Principal.Role.ADMIN);
      case CLIENT -> new Principal.InRole(org, Principal.Role.CLIENT);
      case PEER -> new Principal.InRole(org, Principal.Role.PEER);
      case ORDERER -> new Principal.InRole(org, Principal.Role.ORDERER);
      case UNRECOGNIZED -> new Principal.Nobody();
    };
  }

  private static Principal inUnit(OrganizationUnit wire) {
    return new Principal.InUnit(
        new OrgId(wire.getMspIdentifier()),
        wire.getOrganizationalUnitIdentifier(),
        ZeroCopy.toBytes(wire.getCertifiersIdentifier()).compact());
  }

  private static Principal anonymity(MSPIdentityAnonymity wire) {
    return wire.getAnonymityType() == MSPIdentityAnonymityType.NOMINAL
        ? new Principal.Nominal()
        : new Principal.Nobody();
  }

  private Principal combined(CombinedPrincipal wire, int depth) throws TooManyFieldsException {
    return depth > MAX_DEPTH
        ? new Principal.Nobody()
        : new Principal.Combined(principals(wire.getPrincipalsList(), depth));
  }
}
