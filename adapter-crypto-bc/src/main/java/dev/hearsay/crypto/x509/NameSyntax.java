// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.x509;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.ASN1IA5String;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.util.IPAddress;

/**
 * The syntax that Fabric requires of DNS names, email addresses, URIs and IP addresses in
 * certificates. It is laxer than the JDK's parsers. All quantifiers are possessive, because the
 * regex engine recurses on a repeated group that can backtrack.
 */
final class NameSyntax {
  private static final Pattern DOMAIN = Pattern.compile("[!-~&&[^.]]++(?:\\.[!-~&&[^.]]++)*+|");
  private static final Pattern MAILBOX =
      Pattern.compile(
          "(?s)(?:\"(?<quoted>(?:[\\x01-\\x7f&&[^\\t\\n\\r\"\\\\]]|\\\\[\\x01-\\x7f&&[^\\n\\r]])*+)\"|(?<plain>(?:[\\w!#$%&'*+/=?^`{|}~.-]|\\\\.)++))@(?<domain>.*+)");
  private static final Pattern URI =
      Pattern.compile(
          "(?s)(?<scheme>[a-zA-Z][a-zA-Z0-9+.-]*+:)?+(?://(?<authority>[^/?#]*+))?+(?<path>[^?#]*+)[^#]*+(?<fragment>.*+)");
  private static final Pattern AUTHORITY =
      Pattern.compile(
          "^(?:[\\w.:~!$&'()*+,;=%-]*+@)*+(?<host>\\[[\\w.:%]++]|[\\w.~!$&'()*+,;=<>\"-]*+)(?::\\d*+)?+");
  private static final Pattern BAD_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");
  private static final Pattern BAD_CHARACTER = Pattern.compile("^[^#]*\\p{Cntrl}");

  private NameSyntax() {}

  /**
   * The part of a name that is compared with constraints.
   *
   * @param user the local part of an email address, or an empty string
   * @param domain the domain, in lowercase
   */
  record Host(String user, String domain) {}

  static String textOf(GeneralName name) {
    return ASN1IA5String.getInstance(name.getName()).getString();
  }

  static byte[] octetsOf(GeneralName name) {
    return ASN1OctetString.getInstance(name.getName()).getOctets();
  }

  /** Returns whether Fabric can parse a certificate that has this alternative name. */
  static boolean isReadable(GeneralName name) {
    if (name.getTagNo() == GeneralName.iPAddress) {
      byte[] address = octetsOf(name);
      return address.length == 4 || (address.length == 16 && !isIpv4Mapped(address));
    }
    return isAscii(name)
        && (name.getTagNo() != GeneralName.uniformResourceIdentifier
            || hostOfUri(textOf(name)).isPresent());
  }

  /** Returns whether Fabric can parse a certificate that has this constraint. */
  static boolean isConstraint(GeneralName constraint) {
    if (constraint.getTagNo() == GeneralName.iPAddress) {
      return isRange(octetsOf(constraint));
    }
    if (isMailbox(constraint)) {
      return isAscii(constraint) && hostOf(constraint).isPresent();
    }
    String text = textOf(constraint);
    return !text.equals(".")
        && isDomain(text.startsWith(".") ? text.substring(1) : text)
        && !(constraint.getTagNo() == GeneralName.uniformResourceIdentifier
            && IPAddress.isValid(text));
  }

  /** Returns whether a constraint is a whole email address instead of a domain. */
  static boolean isMailbox(GeneralName constraint) {
    return constraint.getTagNo() == GeneralName.rfc822Name && textOf(constraint).contains("@");
  }

  /** Returns the host of a DNS name, email address or URI, or empty if it has no valid domain. */
  static Optional<Host> hostOf(GeneralName name) {
    String text = textOf(name);
    Optional<Host> host =
        switch (name.getTagNo()) {
          case GeneralName.rfc822Name -> mailbox(text);
          case GeneralName.uniformResourceIdentifier ->
              hostOfUri(text)
                  .filter(found ->
                      !found.isEmpty() && !found.startsWith("[") && !IPAddress.isValidIPv4(found))
                  .map(found -> host("", found));
          default -> Optional.of(host("", text));
        };
    return host.filter(found -> isDomain(found.domain()));
  }

  private static Host host(String user, String domain) {
    return new Host(user, domain.toLowerCase(Locale.ROOT));
  }

  private static Optional<Host> mailbox(String text) {
    Matcher parts = MAILBOX.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    boolean isQuoted = parts.group("quoted") != null;
    String user = parts.group(isQuoted ? "quoted" : "plain").replaceAll("(?s)\\\\(.)", "$1");
    return isQuoted || !("." + user + ".").contains("..")
        ? Optional.of(host(user, parts.group("domain")))
        : Optional.empty();
  }

  /** Returns a URI's host, an empty string if it has none, or empty if the URI is malformed. */
  private static Optional<String> hostOfUri(String text) {
    Matcher uri = URI.matcher(text);
    if (!uri.matches()
        || BAD_CHARACTER.matcher(text).find()
        || BAD_ESCAPE.matcher(uri.group("fragment")).find()) {
      return Optional.empty();
    }
    String path = uri.group("path");
    String authority = Objects.requireNonNullElse(uri.group("authority"), "");
    boolean isRelative = uri.group("authority") == null && !path.startsWith("/");
    if (isRelative && uri.group("scheme") != null) {
      return Optional.of("");
    }
    Matcher parts = AUTHORITY.matcher(authority);
    boolean isValid =
        parts.matches()
            && !BAD_ESCAPE.matcher(authority + "/" + path).find()
            && !(isRelative && path.split("/", -1)[0].contains(":"))
            && isDomain(authority.substring(parts.start("host")));
    return isValid ? Optional.of(parts.group("host")) : Optional.empty();
  }

  private static boolean isDomain(String text) {
    return DOMAIN.matcher(text).matches();
  }

  private static boolean isAscii(GeneralName name) {
    return StandardCharsets.US_ASCII.newEncoder().canEncode(textOf(name));
  }

  /** Returns whether an IPv6 address or range begins with {@code ::ffff:}. */
  static boolean isIpv4Mapped(byte[] address) {
    return new BigInteger(1, address, 0, 12).equals(BigInteger.valueOf(0xffff));
  }

  /** A range is an IPv4 or IPv6 address, followed by a mask without gaps. */
  private static boolean isRange(byte[] range) {
    int half = range.length / 2;
    if (range.length != 8 && (range.length != 32 || isIpv4Mapped(range))) {
      return false;
    }
    BigInteger mask = new BigInteger(1, range, half, half);
    return mask.signum() == 0 || mask.getLowestSetBit() + mask.bitCount() == half * Byte.SIZE;
  }
}
