package io.quorate.serving;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * The self-signed CA that issues the server certificates of all operator replicas, and no others.
 *
 * @param certificates the current CA certificate, followed by the previous one if there is one. Server certificates
 *     from the previous CA are still in use after a rotation
 */
record CertificateAuthority(List<X509Certificate> certificates, PrivateKey key) {

    private static final Duration CA_VALIDITY = Duration.ofDays(730);
    private static final Duration SERVER_VALIDITY = Duration.ofDays(90);
    /** Certificates are backdated because the clocks of clients may be behind. */
    private static final Duration BACKDATE = Duration.ofDays(1);
    private static final X500Principal CA_NAME = new X500Principal("CN=quorate-gate");

    CertificateAuthority {
        certificates = List.copyOf(certificates);
    }

    /**
     * Creates a CA with a new key.
     *
     * @param previous the certificates of the CA that it replaces; empty for the first CA
     */
    static CertificateAuthority create(List<X509Certificate> previous, Instant now) {
        var keyPair = newKeyPair();
        var certificate = sign(keyPair, keyPair.getPrivate(), CA_NAME, now, CA_VALIDITY, builder -> builder
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign)));
        return new CertificateAuthority(Stream.concat(Stream.of(certificate), previous.stream().limit(1)).toList(),
                keyPair.getPrivate());
    }

    /**
     * Parses a CA from its {@link #pem} bundle and its PKCS #8 key.
     *
     * @throws GeneralSecurityException if either is malformed
     */
    static CertificateAuthority read(byte[] pem, byte[] key) throws GeneralSecurityException {
        var certificates = CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(pem))
                .stream().map(X509Certificate.class::cast).toList();
        if (certificates.isEmpty()) {
            throw new GeneralSecurityException("The CA bundle contains no certificate");
        }
        return new CertificateAuthority(certificates,
                KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key)));
    }

    X509Certificate current() { return certificates.getFirst(); }

    /** Returns the CA bundle that clients must trust. */
    String pem() {
        return certificates.stream().map(CertificateAuthority::pem).collect(Collectors.joining());
    }

    private static String pem(X509Certificate certificate) {
        try {
            return "-----BEGIN CERTIFICATE-----\n"
                    + Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII))
                            .encodeToString(certificate.getEncoded())
                    + "\n-----END CERTIFICATE-----\n";
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Issues a server certificate, with a new key, for a DNS name or an IP address. */
    ServerCertificate issue(String host, Instant now) {
        var keyPair = newKeyPair();
        var name = new GeneralName(host.matches("[0-9.]+|.*:.*") ? GeneralName.iPAddress : GeneralName.dNSName, host);
        return new ServerCertificate(sign(keyPair, key, new X500Principal("CN=quorate-webhook"), now, SERVER_VALIDITY,
                builder -> builder
                        .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(name))
                        .addExtension(Extension.extendedKeyUsage, false,
                                new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth))),
                keyPair.getPrivate(), host, current());
    }

    private static KeyPair newKeyPair() {
        try {
            var generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private interface Extensions {
        X509v3CertificateBuilder addTo(X509v3CertificateBuilder builder) throws CertIOException;
    }

    private static X509Certificate sign(KeyPair keyPair, PrivateKey issuerKey, X500Principal subject, Instant now,
            Duration validity, Extensions extensions) {
        try {
            var builder = new JcaX509v3CertificateBuilder(CA_NAME, new BigInteger(127, new SecureRandom()),
                    Date.from(now.minus(BACKDATE)), Date.from(now.plus(validity)), subject, keyPair.getPublic());
            return new JcaX509CertificateConverter().getCertificate(extensions.addTo(builder)
                    .build(new JcaContentSignerBuilder("SHA256withECDSA").build(issuerKey)));
        } catch (CertIOException | OperatorCreationException | GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
