package io.quorate.agent.vote;

import io.quorate.core.voting.LeaseHolder;
import io.quorate.core.voting.Member;
import io.quorate.wire.Assignment;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a node does with the others that own the same groups: they ask each other for votes, and answer. It needs no API server
 * for it, and no operator. What fails or gets lost is asked for again in the next round.
 */
public final class VotingService implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(VotingService.class);
    /** Votes that are written down at the same time. A slow disk must not hold up what needs none. */
    private static final int WRITERS = 8;
    /** So long a mark is the last one. */
    private static final Duration MARK = Duration.ofSeconds(5);

    private final VoterStateStore home;
    private final Supplier<Duration> uptime;
    private final DatagramChannel channel;
    private final InetSocketAddress address;
    private final Thread listener;
    private final AtomicLong number = new AtomicLong(new SecureRandom().nextLong());
    private final long firstMark = new SecureRandom().nextLong();
    /** The last marks of the others. */
    private final Map<Member, Long> marks = new ConcurrentHashMap<>();
    private final Map<String, GroupVoter> votes = new ConcurrentHashMap<>();
    private final Map<String, Assignment> assignments = new ConcurrentHashMap<>();
    /** Groups that have left this node, and up to when the others wait for them unless they hear of it. */
    private final Map<String, Duration> left = new ConcurrentHashMap<>();
    private final VotePacketCodec format = new VotePacketCodec(
            g -> assignment(g).map(d -> d.key().getBytes(StandardCharsets.UTF_8)));
    private final Set<String> leaving = ConcurrentHashMap.newKeySet();
    private final ExecutorService leavers = Executors
            .newSingleThreadExecutor(Thread.ofPlatform().daemon().name("leaving").factory());
    private final ExecutorService writers = new ThreadPoolExecutor(0, WRITERS, 10, TimeUnit.SECONDS,
            new SynchronousQueue<>(), Thread.ofPlatform().daemon().name("votes").factory(),
            new ThreadPoolExecutor.DiscardPolicy());

    /**
     * @param uptime of this machine
     * @param address where the other nodes' agents reach this one
     */
    public VotingService(VoterStateStore home, Supplier<Duration> uptime, InetSocketAddress address)
            throws IOException {
        this.home = home;
        this.uptime = uptime;
        home.groups().forEach(this::votes);
        channel = DatagramChannel.open().bind(address);
        this.address = (InetSocketAddress) channel.getLocalAddress();
        listener = Thread.ofPlatform().name("letters").daemon().start(this::listen);
    }

    /** Who it is, for the others. */
    public Member self() { return home.self(); }

    public InetSocketAddress address() { return address; }

    /** Why it can't promise anything more. */
    public Optional<String> problem() {
        return home.problem();
    }

    /** Whether another process waits to speak for this node. */
    public boolean hasSuccessor() throws IOException {
        return home.hasSuccessor();
    }

    /** It is told of a group that lists this node. What is older than what it knows, it has been told late. */
    public void assign(Assignment duty) throws IOException {
        var known = Math.max(assignment(duty.groupUid()).map(Assignment::epoch).orElse(0L),
                leaseHolder(duty.groupUid()).map(h -> h.config().epoch()).orElse(0L));
        if (duty.epoch() < known) {
            return;
        }
        if (!assignments.containsKey(duty.groupUid())) {
            votes(duty.groupUid()).begins(duty.epoch());
        }
        if (duty.config().isPresent()) {
            votes(duty.groupUid()).told(duty.config().get());
            left.remove(duty.groupUid());
        }
        assignments.merge(duty.groupUid(), duty.retainingConfig(leaseHolder(duty.groupUid())), Assignment::updatedBy);
    }

    /** It promises what it is asked to where nobody has its vote. That may take as long as the disk does. */
    public void sealEpochs() {
        for (var duty : assignments.values()) {
            try {
                votes(duty.groupUid()).seal(duty.epochToSeal());
            } catch (IOException e) {
                LOG.error("nobody can follow for group {}, as it can't be written down: {}", duty.name(),
                        e.toString());
            }
        }
    }

    /** It will not be here to ask again: what runs by votes needs some that last, and what does not is to run elsewhere. */
    public void requestPermanentVotes(Set<String> running) {
        running.forEach(g -> votes(g).end(number.incrementAndGet()));
    }

    /** Whether a group runs here by votes that never run out. */
    public boolean hasPermanentLease(String group) {
        return votes(group).seat().hasPermanentLease();
    }

    /** Whether anybody may still want this node's vote for good. */
    public boolean hasExpiringGrant() {
        return votes.values().stream().anyMatch(v -> v.seat().hasExpiringGrant(uptime.get()));
    }

    /** Who has this node's vote now. */
    public Optional<Member> votedFor(String group) {
        return votes(group).seat().currentGrantee(uptime.get());
    }

    /** Groups for which whoever has this node's vote has fallen silent. */
    public Set<String> groupsWithOverdueHolder() {
        return votes.entrySet().stream().filter(v -> v.getValue().seat().voter().isRenewalOverdue(uptime.get()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** The last epoch that it gave its vote for. */
    public long lastVotedEpoch(String group) {
        return votes(group).seat().voter().vote().epoch();
    }

    /** Up to which epoch nobody will get it any more. */
    public long sealedEpoch(String group) {
        return votes(group).seat().sealedEpoch();
    }

    /** The group is gone, or goes on without this node. */
    public void remove(String group) throws IOException {
        assignments.remove(group);
        left.remove(group);
        votes.remove(group);
        home.remove(group);
    }

    public Optional<Assignment> assignment(String group) { return Optional.ofNullable(assignments.get(group)); }

    public List<Assignment> assignments() { return List.copyOf(assignments.values()); }

    /** By what it is to run a group, and the votes that it has. */
    public Optional<LeaseHolder> leaseHolder(String group) {
        return Optional.ofNullable(votes.get(group)).flatMap(GroupVoter::holder);
    }

    private GroupVoter votes(String group) {
        return votes.computeIfAbsent(group, g -> new GroupVoter(g, home, uptime));
    }

    /** Nothing of the group runs here any more, nor will under this epoch: the others need not wait. No disk holds the caller up. */
    public void left(String group, long epoch) {
        var holder = leaseHolder(group).filter(h -> !h.released() && h.config().epoch() <= epoch);
        if (holder.isPresent() && leaving.add(group)) {
            leavers.execute(() -> {
                try {
                    votes(group).ended(epoch);
                    left.put(group, uptime.get().plus(holder.get().config().timing().lock()));
                } catch (IOException e) {
                    LOG.error("the others wait for a group that has left, as it can't be written down: {}",
                            e.toString());
                } finally {
                    leaving.remove(group);
                }
            });
        }
    }

    /** It asks for the votes that it needs, and tells which it needs no more. */
    public void runRound() {
        left.values().removeIf(t -> uptime.get().compareTo(t) >= 0);
        ask(assignments.values(), _ -> true);
    }

    private void ask(Collection<Assignment> about, Predicate<Member> whom) {
        var letters = new HashMap<Map.Entry<Member, InetSocketAddress>, List<VoteMessage>>();
        for (var duty : about) {
            note(duty).ifPresent(note -> duty.peers().entrySet().stream().filter(o -> whom.test(o.getKey()))
                    .forEach(owner -> letters.computeIfAbsent(owner, _ -> new ArrayList<>()).add(note)));
        }
        letters.forEach((to, notes) -> {
            if (to.getKey().equals(self())) {
                // One task, like a letter of another node: there are more groups than writers.
                writers.execute(() -> notes.forEach(n -> read(self(), n).ifPresent(a -> answered(self(), a, false))));
            } else {
                send(to.getValue(), notes, marks.getOrDefault(to.getKey(), 0L));
            }
        });
    }

    private Optional<VoteMessage> note(Assignment duty) {
        // Where votes do not count it goes on to look who is there: they may count again.
        return duty.config().isPresent() || duty.withdrawn() && !duty.pods().isEmpty()
                ? votes(duty.groupUid()).asks(number.incrementAndGet()).map(a -> duty.withdrawn() ? a.asPreVote() : a)
                : leaseHolder(duty.groupUid()).filter(h -> h.released() && left.containsKey(duty.groupUid()))
                        .map(h -> new VoteMessage.Release(duty.groupUid(), h.config().epoch()));
    }

    private void listen() {
        var datagram = ByteBuffer.allocate(VotePacketCodec.MAX_DATAGRAM_BYTES);
        while (channel.isOpen()) {
            try {
                channel.receive(datagram.clear());
                format.decode(datagram.flip()).ifPresent(this::read);
            } catch (ClosedChannelException _) {
                return;
            } catch (IOException | RuntimeException | OutOfMemoryError e) {
                // Also where the machine has no room for one more thread: the next letter may be read.
                LOG.warn("letters: {}", e.toString());
            }
        }
    }

    private long mark() { return firstMark + uptime.get().dividedBy(MARK); }

    /** What never waits for the disk is read at once. */
    private void read(VotePacket letter) {
        if (letter.messages().isEmpty()) {
            return;
        }
        var age = mark() - letter.echo();
        var fresh = age == 0 || age == 1;
        var before = fresh ? marks.put(letter.from(), letter.nonce()) : Long.valueOf(letter.nonce());
        // After a start it may be any number.
        var met = before == null || letter.nonce() != before && letter.nonce() != before + 1;
        var asked = new ArrayList<VoteMessage>();
        for (var note : letter.messages()) {
            switch (note) {
                case VoteMessage.Request asks -> asked.add(fresh ? asks : asks.asPreVote());
                case VoteMessage.Release _ -> asked.add(note);
                case VoteMessage.Response answers -> answered(letter.from(), answers, met);
            }
        }
        if (!asked.isEmpty()) {
            writers.execute(() -> {
                var answers = new HashMap<InetSocketAddress, List<VoteMessage>>();
                for (var note : asked) {
                    var where = assignment(note.group()).map(d -> d.peers().get(letter.from()));
                    where.flatMap(_ -> read(letter.from(), note)).ifPresent(
                            a -> answers.computeIfAbsent(where.orElseThrow(), _ -> new ArrayList<>()).add(a));
                }
                // With the mark of the very letter the other knows that the answer is new, also the first time.
                answers.forEach((to, notes) -> send(to, notes, letter.nonce()));
            });
        }
    }

    /** @param met whether it could not know before that what it was asked is new */
    private void answered(Member by, VoteMessage.Response answer, boolean met) {
        var enough = votes(answer.group()).answered(by, answer);
        if (enough || met) {
            ask(assignment(answer.group()).stream().toList(), m -> enough || m.equals(by));
        }
    }

    /** Returns what is to be answered. */
    private Optional<VoteMessage.Response> read(Member from, VoteMessage note) {
        var own = votes(note.group());
        try {
            return switch (note) {
                case VoteMessage.Request asks ->
                    own.answer(from, asks, assignment(note.group()).map(Assignment::settledEpochs).orElse(Map.of()));
                case VoteMessage.Release over -> {
                    own.over(from, over);
                    yield Optional.empty();
                }
                case VoteMessage.Response _ -> Optional.empty();
            };
        } catch (IOException e) {
            LOG.error("no vote for {}, as it can't be written down: {}", from.node(), e.toString());
            return Optional.empty();
        }
    }

    /** @param repeats the last mark of the other */
    private void send(InetSocketAddress to, List<VoteMessage> notes, long repeats) {
        for (var datagram : format.encode(new VotePacket(self(), mark(), repeats, notes))) {
            try {
                channel.send(datagram, to);
            } catch (IOException | RuntimeException e) {
                LOG.debug("nothing reaches {}: {}", to, e.toString());
            }
        }
    }

    /** On return, address and folder are free for who comes next. */
    @Override
    public void close() throws IOException {
        channel.close();
        writers.shutdown();
        leavers.shutdown();
        home.close();
        try {
            listener.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
