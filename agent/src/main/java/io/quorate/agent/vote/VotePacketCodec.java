package io.quorate.agent.vote;

import io.quorate.core.voting.Member;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encodes vote packets as UDP datagrams. Each message is HMAC-signed with a key from {@link VoteKeys}.
 * Messages are not encrypted.
 *
 * <p>
 * A datagram is one header followed by any number of messages. Integers are big-endian and signed, unless noted.
 *
 * <pre>
 * Header, 26 + n bytes
 * offset  size  content
 *      0     1  format version: 1
 *      1     8  the sender's member number
 *      9     8  the sender's nonce
 *     17     8  echo: the last nonce received from the peer, or 0
 *     25     1  n, the length of the sender's node name, unsigned
 *     26     n  the sender's node name in UTF-8
 *
 * Message, 58 bytes
 * offset  size  Request               Response           Release
 *      0    16  group UID             group UID          group UID
 *     16     1  type: 0               type: 1            type: 2
 *     17     1  1: vote, 0: pre-vote  1: granted, 0: no  1
 *     18     8  request ID            request ID         0
 *     26     8  epoch                 highest epoch      epoch
 *     34     8  lock in milliseconds  0                  0
 *     42    16  the first 16 bytes of HMAC-SHA256(key, header + bytes 0 to 41 of this message)
 * </pre>
 *
 * A rollback notice has type 3, the flag 1 and no other content. The HMAC covers the header, so a message cannot be attributed to another sender or be given a fresh echo.
 */
final class VotePacketCodec {

    /** The largest datagram that is received. Agents of 0.1.0 send this much. */
    static final int MAX_DATAGRAM_BYTES = 1400;
    /** With IP and UDP headers, this fits the minimum MTU of IPv6, 1280 bytes. Votes must not depend on fragments. */
    private static final int MAX_SENT_BYTES = 1200;

    /** A release that raises the version must still decode the previous one, because both are in use during a rolling update. */
    private static final byte VERSION = 1;
    private static final int FIXED_HEADER_BYTES = 26;
    private static final int BODY_BYTES = 42;
    private static final int HMAC_BYTES = 16;
    private static final String HMAC_ALGORITHM = "HmacSHA256";

    private static final byte REQUEST = 0;
    private static final byte RESPONSE = 1;
    private static final byte RELEASE = 2;
    private static final byte ROLLBACK = 3;

    /** The HMAC keys for the messages between this node and its peers. */
    interface Keys {

        /** Returns the keys to sign with, and to accept. Empty if the group is unknown, or the member is not a peer in it. */
        List<byte[]> of(String groupUid, Member peer);
    }

    private final Keys keys;

    VotePacketCodec(Keys keys) {
        this.keys = keys;
    }

    /** Splits the packet into as many datagrams as needed. Each message is written once for each key of its group and receiver. */
    List<ByteBuffer> encode(VotePacket packet, Member receiver) {
        var header = encodeHeader(packet.sender(), packet.nonce(), packet.echo());
        var datagrams = new ArrayList<ByteBuffer>();
        for (var message : packet.messages()) {
            var body = encodeBody(message);
            for (var key : keys.of(message.groupUid(), receiver)) {
                if (datagrams.isEmpty() || datagrams.getLast().remaining() < BODY_BYTES + HMAC_BYTES) {
                    datagrams.add(ByteBuffer.allocate(MAX_SENT_BYTES).put(header));
                }
                datagrams.getLast().put(body).put(hmac(key, header, body));
            }
        }
        datagrams.forEach(ByteBuffer::flip);
        return datagrams;
    }

    /**
     * Returns the packet without the messages that are malformed, belong to an unknown group or have a wrong HMAC. Empty if the datagram
     * is truncated or has another version. The header of a packet without messages is not authenticated.
     */
    Optional<VotePacket> decode(ByteBuffer datagram) {
        try {
            if (datagram.get() != VERSION) {
                return Optional.empty();
            }
            var memberNumber = datagram.getLong();
            var nonce = datagram.getLong();
            var echo = datagram.getLong();
            var name = new byte[datagram.get() & 0xff];
            datagram.get(name);
            var sender = new Member(new String(name, StandardCharsets.UTF_8), memberNumber);
            var header = encodeHeader(sender, nonce, echo);
            var messages = new ArrayList<VoteMessage>();
            while (datagram.hasRemaining()) {
                var body = new byte[BODY_BYTES];
                var signature = new byte[HMAC_BYTES];
                datagram.get(body).get(signature);
                decodeBody(body)
                        .filter(message -> keys.of(message.groupUid(), sender).stream()
                                .anyMatch(key -> MessageDigest.isEqual(signature, hmac(key, header, body))))
                        .ifPresent(messages::add);
            }
            return Optional.of(new VotePacket(sender, nonce, echo, messages));
        } catch (BufferUnderflowException _) {
            return Optional.empty();
        }
    }

    private static byte[] encodeHeader(Member sender, long nonce, long echo) {
        var name = sender.node().getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(FIXED_HEADER_BYTES + name.length).put(VERSION).putLong(sender.number())
                .putLong(nonce)
                .putLong(echo).put((byte) name.length).put(name).array();
    }

    private static byte[] encodeBody(VoteMessage message) {
        return switch (message) {
            case VoteMessage.Request m ->
                encodeBody(m, REQUEST, m.wantsVote(), m.requestId(), m.epoch(), m.lock().toMillis());
            case VoteMessage.Response m -> encodeBody(m, RESPONSE, m.granted(), m.requestId(), m.highestEpoch(), 0);
            case VoteMessage.Release m -> encodeBody(m, RELEASE, true, 0, m.epoch(), 0);
            case VoteMessage.Rollback m -> encodeBody(m, ROLLBACK, true, 0, 0, 0);
        };
    }

    private static byte[] encodeBody(VoteMessage message, byte type, boolean flag, long requestId, long epoch,
            long lockMillis) {
        var groupUid = UUID.fromString(message.groupUid());
        var body = new byte[BODY_BYTES];
        ByteBuffer.wrap(body).putLong(groupUid.getMostSignificantBits()).putLong(groupUid.getLeastSignificantBits())
                .put(type).put((byte) (flag ? 1 : 0)).putLong(requestId).putLong(epoch).putLong(lockMillis);
        return body;
    }

    private static Optional<VoteMessage> decodeBody(byte[] body) {
        var bytes = ByteBuffer.wrap(body);
        var groupUid = new UUID(bytes.getLong(), bytes.getLong()).toString();
        var type = bytes.get();
        var flag = bytes.get() == 1;
        var requestId = bytes.getLong();
        var epoch = bytes.getLong();
        var lock = Duration.ofMillis(bytes.getLong());
        return lock.isNegative() ? Optional.empty() : switch (type) {
            case REQUEST -> Optional.of(new VoteMessage.Request(groupUid, requestId, epoch, lock, flag));
            case RESPONSE -> Optional.of(new VoteMessage.Response(groupUid, requestId, epoch, flag));
            case RELEASE -> Optional.of(new VoteMessage.Release(groupUid, epoch));
            case ROLLBACK -> Optional.of(new VoteMessage.Rollback(groupUid));
            default -> Optional.empty();
        };
    }

    private static byte[] hmac(byte[] key, byte[] header, byte[] body) {
        try {
            var mac = Mac.getInstance(HMAC_ALGORITHM);
            mac.init(new SecretKeySpec(key, HMAC_ALGORITHM));
            mac.update(header);
            return ByteBuffer.allocate(HMAC_BYTES).put(mac.doFinal(body), 0, HMAC_BYTES).array();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
