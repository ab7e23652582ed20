// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import java.util.function.Consumer;

/**
 * A check that {@link OmittingCrypto} can omit, with the contract test that notices and the words
 * by which that test's failure names the check.
 */
@SuppressWarnings("ImmutableEnumChecker") // The method references have no state.
enum Omission {
  NONE(contract -> {}, ""),

  // ---- certificates
  CA_SIGNATURE(CryptoContract::certificateNeedsTheSignatureOfItsCa, "signed with another key"),
  ISSUER_NAME(CryptoContract::certificateMustNameItsCa, "issuer name"),
  MSP_ID(CryptoContract::identityMustNameTheOrganizationOfItsCa, "MSP ID of another"),
  SEPARATE_TLS_CAS(CryptoContract::tlsCaIssuesNoIdentities, "TLS CA"),
  MEMBER_IS_NO_CA(CryptoContract::caCertificateIsNoMember, "CA certificate as a member"),
  ISSUER_IS_A_CA(CryptoContract::rootMustBeACa, "issuer is not a CA"),
  KEY_USAGE(CryptoContract::caMustBeAllowedToSignCertificates, "key usage"),
  VALIDITY_OF_THE_CA(
      CryptoContract::caMustHaveBeenValidWhenItIssuedTheCertificate, "CA had expired"),
  VALIDITY_PERIOD(CryptoContract::validityPeriodMustNotBeEmpty, "expires before"),
  EXPIRATION_TIME(CryptoContract::expirationIsReportedButNotEnforced, "expiration time"),
  CRITICAL_EXTENSIONS(CryptoContract::unknownCriticalExtensionIsRejected, "critical extension"),
  EXTENDED_KEY_USAGE(
      CryptoContract::extendedKeyUsageMustAllowServerAuthentication, "extended key usage"),
  NAME_CONSTRAINTS(CryptoContract::nameConstraintsApply, "name constraints"),
  SHA1(CryptoContract::sha1SignatureOfACaIsRejected, "SHA-1"),
  KEY_TYPE(CryptoContract::memberWithAnRsaKeyIsRejected, "RSA key"),
  ED25519_CAPABILITY(CryptoContract::ed25519NeedsTheChannelCapability, "capability V3_0"),
  SINGLE_PEM_BLOCK(CryptoContract::identityHasExactlyOneCertificate, "PEM block"),
  CERTIFICATE_ENCODING(CryptoContract::unsignedPartsOfACertificateCannotChange, "additional bytes"),
  CHAIN_TO_A_ROOT(CryptoContract::intermediateCaMustBeACaOfTheRoot, "root CA did not sign"),
  EXTENSIONS_OF_INTERMEDIATES(
      CryptoContract::rulesForCasApplyThroughoutTheChain,
      "intermediate CA has an unknown critical"),
  PATH_LENGTH(CryptoContract::pathLengthIsLimited, "path length"),
  ISSUER_WITHOUT_INTERMEDIATES(
      CryptoContract::caWithIntermediatesIssuesNoIdentities, "intermediate CA below"),
  SINGLE_CHAIN(CryptoContract::certificateMustHaveOnlyOneChain, "two chains"),

  // ---- revocation
  REVOCATION(CryptoContract::revokedCertificateIsNoMember, "revoked certificate"),
  LOCAL_CRLS(CryptoContract::revokedCertificateIsNoMember, "validate() with the local MSP"),
  REVALIDATION(CryptoContract::revokedCertificateIsNoMember, "Accepted by: verify()"),
  LATER_CRLS(CryptoContract::everyEntryOfEveryCrlApplies, "second of three CRLs"),
  OUTDATED_CRLS(CryptoContract::datesOfACrlAreIgnored, "outdated CRL"),
  CRL_SIGNATURE(CryptoContract::crlNeedsTheSignatureOfItsCa, "CRL that its CA did not sign"),
  REVOCATION_OF_CAS(
      CryptoContract::intermediateCaRevokesAndCanBeRevoked, "revoked intermediate CA"),

  // ---- roles
  ANY_ROLE(CryptoContract::memberNeedsARole, "without a role"),
  SINGLE_ROLE(CryptoContract::memberHasOnlyOneRole, "two roles"),
  CA_OF_A_ROLE(CryptoContract::onlyTheConfiguredCaAssignsARole, "role that only another CA"),
  REQUIRED_UNITS(CryptoContract::memberNeedsARequiredUnit, "unit that the MSP requires"),
  ROLE(CryptoContract::memberHasOnlyTheRoleInItsCertificate, "in the role"),
  ORGANIZATION_OF_A_ROLE(
      CryptoContract::roleAppliesOnlyInTheMembersOrganization, "of another organization"),
  NODE_OUS_ENABLED(CryptoContract::unitsGrantNoRolesIfNodeOusAreDisabled, "NodeOUs are disabled"),
  LISTED_ADMINISTRATOR(
      CryptoContract::onlyAListedCertificateIsAnAdministrator, "name and serial of a listed"),
  ROLES_OF_THE_CHANNEL(
      CryptoContract::localMspAssignsNoRolesInAChannel, "only the local MSP lists"),
  EXACT_IDENTITY(
      CryptoContract::identityPrincipalMatchesOnlyThatIdentity, "identity of another member"),
  CERTIFIERS_OF_A_UNIT(
      CryptoContract::unitPrincipalMatchesTheOrganizationUnitAndCa, "certifiers identifier"),
  DISTINCT_SIGNERS(CryptoContract::signerCountsOnce, "counts a signer once"),
  DISTINCT_CERTIFICATES(CryptoContract::quorumNeedsDistinctValidSignatures, "signed twice"),
  SIGNATURES_OF_SIGNERS(CryptoContract::eachSignatureIsVerifiedOnItsOwn, "invalid signature"),

  // ---- messages
  MSP_ID_IN_THE_PKI_ID(
      CryptoContract::pkiIdIsTheHashOfTheMspIdAndTheCertificate, "hashes the MSP ID"),
  OWN_LOW_S(CryptoContract::ownSignaturesHaveALowS, "high S value"),
  OWN_EXPIRATION(CryptoContract::nodeDoesNotStartWithUnusableCredentials, "has expired"),
  OWN_KEY(CryptoContract::nodeDoesNotStartWithUnusableCredentials, "private key"),
  MESSAGE_SIGNATURE(CryptoContract::signatureCoversTheWholeMessage, "Accepted by: verify()"),
  READER_SIGNATURE(CryptoContract::signatureBelongsToItsAuthor, "Accepted by: verifyByChannel()"),
  SIGNATURE_OF_ITSELF(CryptoContract::damagedSignatureIsRejected, "signature that is empty"),
  LOW_S(CryptoContract::ecdsaSignatureHasOnlyOneForm, "high S value"),
  HASH_FAMILY(CryptoContract::signatureUsesTheHashFamilyOfItsMsp, "hash family is SHA3"),
  READERS_POLICY(CryptoContract::readerMustSatisfyTheReadersPolicy, "Readers policy"),
  READERS_POLICY_FOR_AUTHORS(
      CryptoContract::foreignAuthorMustBeAReader, "may not read any channel"),
  LOCAL_MSP_FIRST(CryptoContract::localMspHasTheLastWordOnLocalMembers, "local MSP has revoked"),

  // ---- blocks
  BLOCK_NUMBER(CryptoContract::blockMustHaveTheClaimedNumber, "claimed to be block"),
  HEADER_NUMBER(CryptoContract::blockMustHaveTheClaimedNumber, "Accepted by: verifyHeader()"),
  BLOCK_CHANNEL(CryptoContract::blockMustBelongToTheChannel, "another channel"),
  DATA_HASH(CryptoContract::dataHashCoversEveryTransaction, "data hash"),
  DATA_HASH_OF_CONTENT(
      CryptoContract::dataHashCoversEveryTransaction, "Accepted by: verifyContent()"),
  ENVELOPES(CryptoContract::transactionBoundariesCannotMove, "malformed envelope"),
  ENVELOPE_SIGNATURE(CryptoContract::transactionNeedsASignature, "has no signature"),
  CONFIGURATION_ALONE(CryptoContract::configurationIsAloneInItsBlock, "is not alone"),
  CONFIGURATION_ENVELOPE(CryptoContract::configurationIsAloneInItsBlock, "hides a transaction"),
  PADDING(CryptoContract::blockCannotBePadded, "padded"),
  BLOCK_SIGNATURE(CryptoContract::blockSignatureMustBeCorrect, "signature is damaged"),
  HEADER_SIGNATURE(CryptoContract::blockSignatureCoversTheHeader, "Accepted by: verifyHeader()"),
  BACKFILL_SIGNATURE(CryptoContract::blockNeedsASignature, "Accepted by: verifierOf()"),
  SIGNATURE_OF_BLOCK_ZERO(CryptoContract::blockNeedsASignature, "block 0 without a signature"),
  BLOCK_VALIDATION_POLICY(
      CryptoContract::signerMustSatisfyTheBlockValidationPolicy, "BlockValidation policy"),
  CONSENTER_NUMBER(CryptoContract::consenterNumberIdentifiesTheSigner, "consenter's number"),
  CONSENTER_CAPABILITY(CryptoContract::consenterMustBeAValidMember, "capability V3_0"),
  HEADER_HASH(CryptoContract::linkHasTheHashOfTheHeaderAndThePreviousHash, "hash of the header"),

  // ---- caches
  CHANNEL_IN_THE_READERS_CACHE(
      CryptoContract::eachChannelAppliesItsOwnPolicies, "channel in the cache key"),
  SIGNATURES_IN_THE_BLOCK_CACHE(
      CryptoContract::validBlockDoesNotVouchForItsHeader, "whole block the cache key"),
  CONFIGURATION_IN_THE_VERIFIER_CACHE(
      CryptoContract::eachConfigurationHasItsOwnVerifier, "cached per channel"),

  // ---- channels
  CONFIGURATION_UPDATE(
      CryptoContract::organizationIsTrustedWhileAChannelListsIt, "update has removed"),
  FORGETTING(CryptoContract::unknownChannelHasNoMembersOrBlocks, "after forget()"),
  MSPS_OF_THE_CHANNEL(CryptoContract::eachChannelHasItsOwnMsps, "does not list its organization"),
  ROOT_CAS(CryptoContract::malformedMspIsRejected, "without a root CA"),
  ADMINISTRATORS(CryptoContract::mspNeedsValidAdministrators, "without administrators"),
  ROLES_OF_ADMINISTRATORS(CryptoContract::mspNeedsValidAdministrators, "peer as an administrator"),
  MSP_NAME(CryptoContract::organizationHasOneMspWithItsOwnName, "another name"),
  SINGLE_MSP(CryptoContract::organizationHasOneMspWithItsOwnName, "different MSPs"),
  EARLIER_CONFIGURATION(
      CryptoContract::earlierConfigurationVerifiesOnlyItsBlocks,
      "block 6 of a current orderer after verifyPast"),
  LAST_EARLIER_BLOCK(
      CryptoContract::earlierConfigurationVerifiesOnlyItsBlocks, "block 8 of a former orderer"),
  RETURN_TO_THE_PRESENT(
      CryptoContract::earlierConfigurationVerifiesOnlyItsBlocks, "after verifyPresent()"),
  EARLIER_ADMINISTRATORS(
      CryptoContract::earlierConfigurationHasAdministratorsButNoReaders, "later administrator"),
  CONFIGURATION_OF_A_VERIFIER(CryptoContract::verifierOfIsIndependent, "in verifierOf()"),
  TRUST_IN_AN_ORGANIZATION(CryptoContract::organizationComesFromTheMspId, "unknown MSP ID");

  final Consumer<CryptoContract> test;
  final String words;

  Omission(Consumer<CryptoContract> test, String words) {
    this.test = test;
    this.words = words;
  }

  /** Fails unless a condition holds, or this is the omission of that check. */
  void require(Omission check, boolean condition) {
    if (!condition && check != this) {
      throw new IllegalArgumentException(check.name());
    }
  }
}
