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
import java.util.function.Function;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Letters as datagrams. Each note is sealed with the key of its group, which only the group's owners have: a note that is not is
 * left out.
 */
final class VotePacketCodec {

    /** Fits into one packet of any network. */
    static final int MAX_DATAGRAM_BYTES = 1400;

    /** Whoever raises it has agents read the one before as well: while they are upgraded, both are there. */
    private static final byte VERSION = 1;
    private static final int NOTE = 42;
    private static final int MAC = 16;
    private static final String ALGORITHM = "HmacSHA256";

    private static final byte ASKS = 0;
    private static final byte ANSWERS = 1;
    private static final byte OVER = 2;

    private final Function<String, Optional<byte[]>> keys;

    /** @param keys by the group's uid; empty for groups that this node knows nothing of */
    VotePacketCodec(Function<String, Optional<byte[]>> keys) {
        this.keys = keys;
    }

    /** As many datagrams as it takes. */
    List<ByteBuffer> encode(VotePacket letter) {
        var head = head(letter.from(), letter.nonce(), letter.echo());
        var all = new ArrayList<ByteBuffer>();
        for (var note : letter.messages()) {
            var key = keys.apply(note.group());
            if (key.isEmpty()) {
                continue;
            }
            if (all.isEmpty() || all.getLast().remaining() < NOTE + MAC) {
                all.add(ByteBuffer.allocate(MAX_DATAGRAM_BYTES).put(head));
            }
            var bytes = bytes(note);
            all.getLast().put(bytes).put(mac(key.get(), head, bytes));
        }
        all.forEach(ByteBuffer::flip);
        return all;
    }

    /** Empty for what no agent of this version has written. */
    Optional<VotePacket> decode(ByteBuffer datagram) {
        try {
            if (datagram.get() != VERSION) {
                return Optional.empty();
            }
            var number = datagram.getLong();
            var mark = datagram.getLong();
            var repeats = datagram.getLong();
            var name = new byte[datagram.get() & 0xff];
            datagram.get(name);
            var from = new Member(new String(name, StandardCharsets.UTF_8), number);
            var head = head(from, mark, repeats);
            var notes = new ArrayList<VoteMessage>();
            while (datagram.hasRemaining()) {
                var bytes = new byte[NOTE];
                var mac = new byte[MAC];
                datagram.get(bytes).get(mac);
                note(bytes).filter(n -> keys.apply(n.group())
                        .filter(k -> MessageDigest.isEqual(mac, mac(k, head, bytes))).isPresent())
                        .ifPresent(notes::add);
            }
            return Optional.of(new VotePacket(from, mark, repeats, notes));
        } catch (BufferUnderflowException _) {
            return Optional.empty();
        }
    }

    private static byte[] head(Member from, long mark, long repeats) {
        var name = from.node().getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(26 + name.length).put(VERSION).putLong(from.number()).putLong(mark).putLong(repeats)
                .put((byte) name.length).put(name).array();
    }

    private static byte[] bytes(VoteMessage note) {
        return switch (note) {
            case VoteMessage.Request n -> bytes(n, ASKS, n.wantsVote(), n.number(), n.epoch(), n.lock().toMillis());
            case VoteMessage.Response n -> bytes(n, ANSWERS, n.granted(), n.number(), n.highestEpoch(), 0);
            case VoteMessage.Release n -> bytes(n, OVER, true, 0, n.epoch(), 0);
        };
    }

    private static byte[] bytes(VoteMessage note, byte kind, boolean yes, long number, long epoch, long lock) {
        var group = UUID.fromString(note.group());
        var bytes = new byte[NOTE];
        ByteBuffer.wrap(bytes).putLong(group.getMostSignificantBits()).putLong(group.getLeastSignificantBits())
                .put(kind).put((byte) (yes ? 1 : 0)).putLong(number).putLong(epoch).putLong(lock);
        return bytes;
    }

    private static Optional<VoteMessage> note(byte[] from) {
        var bytes = ByteBuffer.wrap(from);
        var group = new UUID(bytes.getLong(), bytes.getLong()).toString();
        var kind = bytes.get();
        var yes = bytes.get() == 1;
        var number = bytes.getLong();
        var epoch = bytes.getLong();
        var lock = Duration.ofMillis(bytes.getLong());
        return lock.isNegative() ? Optional.empty() : switch (kind) {
            case ASKS -> Optional.of(new VoteMessage.Request(group, number, epoch, lock, yes));
            case ANSWERS -> Optional.of(new VoteMessage.Response(group, number, epoch, yes));
            case OVER -> Optional.of(new VoteMessage.Release(group, epoch));
            default -> Optional.empty();
        };
    }

    private static byte[] mac(byte[] key, byte[] head, byte[] note) {
        try {
            var mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key, ALGORITHM));
            mac.update(head);
            return ByteBuffer.allocate(MAC).put(mac.doFinal(note), 0, MAC).array();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
