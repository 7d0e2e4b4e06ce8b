package io.quorate.agent.vote;

import io.quorate.agent.host.DiskHealth;
import io.quorate.core.agents.VoteHealth;
import io.quorate.core.voting.LeaseHolder;
import io.quorate.core.voting.Member;
import io.quorate.wire.Assignment;
import io.quorate.wire.ReachabilityProbe;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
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
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges votes over UDP with the agents of the other owners of this node's groups. It needs neither the API server nor the operator.
 * Nothing is acknowledged: each round repeats all requests, and {@link #requestMissingVotes} repeats the urgent ones in between.
 *
 * <p>
 * Replay protection: each packet carries the sender's nonce and echoes the receiver's. A request that echoes neither the current nor the
 * previous nonce is treated as a pre-vote, so a replayed packet cannot keep a vote locked. The response tells a legitimate sender the
 * current nonce.
 */
public final class VotingService implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(VotingService.class);
    /** Limits concurrent fsyncs. They run off the listener thread, so that a slow disk does not delay incoming responses. */
    private static final int MAX_WRITER_THREADS = 8;
    private static final Duration NONCE_INTERVAL = Duration.ofSeconds(5);
    /** No later round repeats a notice that is lost. */
    private static final int ROLLBACK_NOTICE_COPIES = 3;

    private final VoterStateStore store;
    private final DiskHealth disk;
    private final PacketLoss packetLoss = new PacketLoss();
    private final Supplier<Duration> uptime;
    private final DatagramChannel channel;
    private final InetSocketAddress address;
    private final Thread listener;
    private volatile boolean watchdogUsable;
    /** Starts at a random value, so that a response to a request from before a restart matches no new request. */
    private final AtomicLong requestIds = new AtomicLong(new SecureRandom().nextLong());
    private final long nonceBase = new SecureRandom().nextLong();
    /** The last nonce received from each peer. */
    private final Map<Member, Long> peerNonces = new ConcurrentHashMap<>();
    /** By group UID, like the maps below. */
    private final Map<String, GroupVoter> voters = new ConcurrentHashMap<>();
    private final Map<String, Assignment> assignments = new ConcurrentHashMap<>();
    /** Until when to announce a released lease. After that time the peers' locks have expired anyway. */
    private final Map<String, Duration> announceReleaseUntil = new ConcurrentHashMap<>();
    private final VoteKeys keys;
    private final VotePacketCodec codec;
    /** The groups whose release is being persisted. */
    private final Set<String> pendingReleases = ConcurrentHashMap.newKeySet();
    private final ExecutorService releaseWriter = Executors
            .newSingleThreadExecutor(Thread.ofPlatform().daemon().name("release-writer").factory());
    /** Has no queue: when all threads are busy, the requests are dropped and the next round repeats them. */
    private final ExecutorService voteWriters = new ThreadPoolExecutor(0, MAX_WRITER_THREADS, 10, TimeUnit.SECONDS,
            new SynchronousQueue<>(), Thread.ofPlatform().daemon().name("vote-writer").factory(),
            new ThreadPoolExecutor.DiscardPolicy());

    /**
     * Starts listening for vote packets.
     *
     * @param uptime the time since this node booted
     * @param address the UDP address on which other agents reach this one
     */
    public VotingService(VoterStateStore store, Supplier<Duration> uptime, InetSocketAddress address)
            throws IOException {
        this.store = store;
        disk = new DiskHealth(store.directory());
        this.uptime = uptime;
        keys = new VoteKeys(store.self(), this::assignment, uptime);
        codec = new VotePacketCodec(keys);
        store.groups().forEach(this::voter);
        channel = DatagramChannel.open().bind(address);
        this.address = (InetSocketAddress) channel.getLocalAddress();
        listener = Thread.ofPlatform().name("vote-listener").daemon().start(this::listen);
    }

    /** Returns this node's identity as a voter. */
    public Member self() { return store.self(); }

    public InetSocketAddress address() { return address; }

    /** Sets whether probes that ask for a usable watchdog are answered. */
    public void setWatchdogUsable(boolean usable) {
        watchdogUsable = usable;
    }

    /** Returns why votes cannot be persisted, or empty if they can. */
    public Optional<String> problem() {
        return disk.problem(uptime.get());
    }

    /** See {@link DiskHealth#check}. */
    public void checkDisk() { disk.check(assignments.size(), uptime.get()); }

    /** @param asOf the time at which the ages end */
    public VoteHealth health(Duration asOf, boolean sealsDespiteError) {
        var permanent = new HashSet<String>();
        var ages = new HashMap<String, Long>();
        voters.forEach((groupUid, voter) -> {
            if (voter.participant().hasPermanentGrant(asOf)) {
                permanent.add(groupUid);
            }
            voter.lastExpiredGrant().ifPresent(time -> ages.put(groupUid, asOf.minus(time).toMillis()));
        });
        return new VoteHealth(permanent, packetLoss.lossyPeers(uptime.get()), ages, sealsDespiteError);
    }

    /** Returns whether another agent process is waiting to take over on this node. */
    public boolean hasSuccessor() throws IOException {
        return store.hasSuccessor();
    }

    /** Applies an assignment. Ignores one with an older epoch than this node knows, such as one from a former leader. */
    public void assign(Assignment assignment) throws IOException {
        var groupUid = assignment.groupUid();
        var knownEpoch = Math.max(assignment(groupUid).map(Assignment::epoch).orElse(0L),
                leaseHolder(groupUid).map(h -> h.config().epoch()).orElse(0L));
        if (assignment.epoch() < knownEpoch) {
            return;
        }
        if (!assignments.containsKey(groupUid)) {
            voter(groupUid).join(assignment.epoch());
        }
        if (assignment.config().isPresent()) {
            voter(groupUid).configure(assignment.config().get());
            announceReleaseUntil.remove(groupUid);
        }
        assignments.merge(groupUid, assignment.retainingConfig(leaseHolder(groupUid)), Assignment::updatedBy);
    }

    /** Seals the epochs that the operator asked to seal, in each group where this node's vote is free. Blocks on the disk. */
    public void sealEpochs() {
        for (var assignment : assignments.values()) {
            try {
                voter(assignment.groupUid()).seal(assignment.epochToSeal());
            } catch (IOException e) {
                disk.onFailedWrite(e, uptime.get());
                LOG.error(
                        "Cannot persist the epoch seal of group {}; retrying in 1s, and its failover may be delayed: {}",
                        assignment.name(), e.toString());
            }
        }
    }

    /**
     * Requests votes that never expire, because no agent will be left to renew the leases. Pass only the groups that are running here:
     * the others must remain free to start elsewhere.
     */
    public void requestPermanentVotes(Set<String> runningGroups) {
        runningGroups.forEach(groupUid -> voter(groupUid).requestPermanentVotes(requestIds.incrementAndGet()));
    }

    /** Returns whether a majority has granted this node votes that never expire. */
    public boolean hasPermanentLease(String groupUid) {
        return voter(groupUid).participant().hasPermanentLease();
    }

    /** See {@link VotingParticipant#hasInheritedPermanentVotes}. */
    public boolean hasInheritedPermanentVotes(String groupUid) {
        return voter(groupUid).participant().hasInheritedPermanentVotes();
    }

    /** Returns whether any node holds an expiring vote of this node, and so may still request a permanent one. */
    public boolean hasExpiringGrant() {
        return voters.values().stream().anyMatch(v -> v.participant().hasExpiringGrant(uptime.get()));
    }

    /** Returns the member that holds this node's vote now. */
    public Optional<Member> votedFor(String groupUid) {
        return voter(groupUid).participant().currentGrantee(uptime.get());
    }

    /** Returns the UIDs of the groups in which the holder of this node's vote has stopped renewing it. */
    public Set<String> groupsWithOverdueHolder() {
        return voters.entrySet().stream().filter(v -> v.getValue().participant().voter().isRenewalOverdue(uptime.get()))
                .map(Map.Entry::getKey).collect(Collectors.toSet());
    }

    /** Returns whether a vote that this node has given, or a lease that it holds, is no longer renewed and will soon expire. */
    public boolean hasLapsingVotes() {
        var now = uptime.get();
        return voters.values().stream().map(GroupVoter::participant)
                .anyMatch(p -> p.hasExpiringGrant(now) && p.voter().isRenewalOverdue(now)
                        || p.holder().filter(
                                h -> h.lacksVotes(now) && now.compareTo(h.expiresAt()) < 0 && !p.hasPermanentLease())
                                .isPresent());
    }

    /** Returns the time until one of this node's votes expires, or the limit if that is shorter. */
    public Duration untilNextFreeVote(Duration limit) {
        var now = uptime.get();
        return voters.values().stream().map(v -> v.participant().voter().lockedUntil().minus(now))
                .filter(Duration::isPositive)
                .reduce(limit, BinaryOperator.minBy(Duration::compareTo));
    }

    public long lastVotedEpoch(String groupUid) {
        return voter(groupUid).participant().voter().vote().epoch();
    }

    /** Returns the epoch up to which this node refuses all votes. */
    public long sealedEpoch(String groupUid) {
        return voter(groupUid).participant().sealedEpoch();
    }

    /** Drops all state of a group that was deleted or no longer lists this node. */
    public void remove(String groupUid) throws IOException {
        assignments.remove(groupUid);
        announceReleaseUntil.remove(groupUid);
        voters.remove(groupUid);
        store.remove(groupUid);
    }

    public Optional<Assignment> assignment(String groupUid) { return Optional.ofNullable(assignments.get(groupUid)); }

    public List<Assignment> assignments() { return List.copyOf(assignments.values()); }

    /** Returns this node's quorum lease, or empty if the node was never assigned to run the group. */
    public Optional<LeaseHolder> leaseHolder(String groupUid) {
        return Optional.ofNullable(voters.get(groupUid)).flatMap(GroupVoter::leaseHolder);
    }

    private GroupVoter voter(String groupUid) {
        return voters.computeIfAbsent(groupUid, _ -> new GroupVoter(groupUid, store, uptime));
    }

    /**
     * Releases the lease, so that the next owner need not wait for the locks to expire. The caller guarantees that no pod of the group runs
     * here, or will start here, under this epoch. Returns at once; the release is announced after a background thread has persisted it.
     */
    public void releaseLease(String groupUid, long epoch) {
        var holder = leaseHolder(groupUid).filter(h -> !h.released() && h.config().epoch() <= epoch);
        if (holder.isPresent() && pendingReleases.add(groupUid)) {
            releaseWriter.execute(() -> {
                try {
                    voter(groupUid).releaseLease(epoch);
                    announceReleaseUntil.put(groupUid, uptime.get().plus(holder.get().config().timing().lock()));
                    sendToPeers(assignment(groupUid).stream().toList(), this::nextMessage, _ -> true);
                } catch (IOException e) {
                    LOG.error(
                            "Cannot persist the lease release of group {}; retrying, and its next owner may have to wait for"
                                    + " the lease to expire: {}",
                            groupName(groupUid), e.toString());
                } finally {
                    pendingReleases.remove(groupUid);
                }
            });
        }
    }

    private String groupName(String groupUid) { return assignment(groupUid).map(Assignment::name).orElse(groupUid); }

    /** Sends a request for each group that this node is assigned to run, and announces each recently released lease. */
    public void runRound() {
        announceReleaseUntil.values().removeIf(deadline -> uptime.get().compareTo(deadline) >= 0);
        sendToPeers(assignments.values(), this::nextMessage, _ -> true);
    }

    /** Returns whether a group that is assigned to run here has no votes yet, or has missed their renewal. */
    public boolean lacksVotes() {
        return assignments.values().stream().anyMatch(this::lacksVotes);
    }

    private boolean lacksVotes(Assignment assignment) {
        return assignment.config().isPresent() && !assignment.withdrawn()
                && leaseHolder(assignment.groupUid()).filter(holder -> holder.lacksVotes(uptime.get())).isPresent();
    }

    /** Sends a request for each group that lacks votes, so that it gets them as soon as the voters are reachable and free. */
    public void requestMissingVotes() {
        sendToPeers(assignments.values().stream().filter(this::lacksVotes).toList(), this::nextMessage, _ -> true);
    }

    /** Tells the peers to accept the groups' keys from this node again, if the successor is an agent without pair keys. */
    public void announceRollback() throws IOException {
        if (store.successorLacksPairKeys()) {
            for (var copy = 0; copy < ROLLBACK_NOTICE_COPIES; copy++) {
                sendToPeers(assignments.values(), a -> Optional.of(new VoteMessage.Rollback(a.groupUid())),
                        peer -> !peer.equals(self()));
            }
        }
    }

    /** Batches the messages of all given groups into one packet per peer. */
    private void sendToPeers(Collection<Assignment> groups, Function<Assignment, Optional<VoteMessage>> messageFor,
            Predicate<Member> recipients) {
        var outbox = new HashMap<Map.Entry<Member, InetSocketAddress>, List<VoteMessage>>();
        for (var assignment : groups) {
            messageFor.apply(assignment).ifPresent(message -> assignment.peers().entrySet().stream()
                    .filter(peer -> recipients.test(peer.getKey()))
                    .forEach(peer -> outbox.computeIfAbsent(peer, _ -> new ArrayList<>()).add(message)));
        }
        outbox.forEach((peer, messages) -> {
            if (peer.getKey().equals(self())) {
                // Use one task, as for a packet from a peer. With a task per group, the pool would drop some of them.
                voteWriters.execute(() -> messages
                        .forEach(m -> respond(self(), m).ifPresent(response -> onResponse(self(), response, false))));
            } else {
                if (messages.stream().anyMatch(VoteMessage.Request.class::isInstance)) {
                    packetLoss.onRequest(peer.getKey().node(), uptime.get());
                }
                send(peer.getKey(), peer.getValue(), messages, peerNonces.getOrDefault(peer.getKey(), 0L));
            }
        });
    }

    private Optional<VoteMessage> nextMessage(Assignment assignment) {
        var groupUid = assignment.groupUid();
        // While voting is withdrawn, keep sending pre-votes: they show when the peers are reachable and voting can resume.
        return assignment.config().isPresent() || assignment.withdrawn() && !assignment.pods().isEmpty()
                ? voter(groupUid).nextRequest(requestIds.incrementAndGet())
                        .map(request -> assignment.withdrawn() ? request.asPreVote() : request)
                : leaseHolder(groupUid).filter(h -> h.released() && announceReleaseUntil.containsKey(groupUid))
                        .map(h -> new VoteMessage.Release(groupUid, h.config().epoch()));
    }

    private void listen() {
        var datagram = ByteBuffer.allocate(VotePacketCodec.MAX_DATAGRAM_BYTES);
        while (channel.isOpen()) {
            try {
                var source = channel.receive(datagram.clear());
                var probe = ReachabilityProbe.read(datagram.flip());
                if (probe.isEmpty()) {
                    codec.decode(datagram).ifPresent(this::onPacket);
                } else if (!probe.get().watchdog() || watchdogUsable) {
                    channel.send(probe.get().reply(), source);
                }
            } catch (ClosedChannelException _) {
                return;
            } catch (IOException | RuntimeException | OutOfMemoryError e) {
                // The JVM also throws OutOfMemoryError when the node cannot create another thread. The next packet may succeed.
                LOG.warn("Cannot process a vote packet on {}; dropping it: {}", address, e.toString());
            }
        }
    }

    private long currentNonce() { return nonceBase + uptime.get().dividedBy(NONCE_INTERVAL); }

    /** Handles responses on the listener thread, and passes the messages that may wait for the disk to a writer thread. */
    private void onPacket(VotePacket packet) {
        if (packet.messages().isEmpty()) {
            return;
        }
        var echoAge = currentNonce() - packet.echo();
        var fresh = echoAge == 0 || echoAge == 1;
        var previousNonce = fresh ? peerNonces.put(packet.sender(), packet.nonce()) : Long.valueOf(packet.nonce());
        // A peer that has restarted has a new random nonce.
        var learnedNonce = previousNonce == null
                || packet.nonce() != previousNonce && packet.nonce() != previousNonce + 1;
        var forWriter = new ArrayList<VoteMessage>();
        // During an upgrade, a message arrives once per key.
        for (var message : new LinkedHashSet<>(packet.messages())) {
            switch (message) {
                case VoteMessage.Request request -> forWriter.add(fresh ? request : request.asPreVote());
                case VoteMessage.Release _ -> forWriter.add(message);
                case VoteMessage.Rollback _ -> {
                    if (fresh) {
                        keys.onRollback(message.groupUid(), packet.sender());
                    }
                }
                case VoteMessage.Response response -> onResponse(packet.sender(), response, learnedNonce);
            }
        }
        if (!forWriter.isEmpty()) {
            voteWriters.execute(() -> {
                var responses = new HashMap<InetSocketAddress, List<VoteMessage>>();
                for (var message : forWriter) {
                    // Respond only to the group's owners, at the address in the assignment and not the datagram's source address.
                    var peerAddress = assignment(message.groupUid()).map(a -> a.peers().get(packet.sender()));
                    peerAddress.flatMap(_ -> respond(packet.sender(), message)).ifPresent(
                            r -> responses.computeIfAbsent(peerAddress.orElseThrow(), _ -> new ArrayList<>()).add(r));
                }
                // Echo the nonce of this very packet, so that the peer accepts the response as fresh even on first contact.
                responses.forEach((peer, messages) -> send(packet.sender(), peer, messages, packet.nonce()));
            });
        }
    }

    /**
     * Requests votes without waiting for the next round if the pre-vote has just succeeded, or if the voter must be asked again.
     *
     * @param learnedNonce whether the voter's nonce was unknown until now, so that it treated the request as a pre-vote
     */
    private void onResponse(Member voter, VoteMessage.Response response, boolean learnedNonce) {
        packetLoss.onResponse(voter.node(), uptime.get());
        var preVoteSucceeded = voter(response.groupUid()).recordResponse(voter, response);
        if (preVoteSucceeded || learnedNonce) {
            sendToPeers(assignment(response.groupUid()).stream().toList(), this::nextMessage,
                    peer -> preVoteSucceeded || peer.equals(voter));
        }
    }

    /** Handles a request or a release, and returns the response to send, if any. */
    private Optional<VoteMessage.Response> respond(Member sender, VoteMessage message) {
        var voter = voter(message.groupUid());
        try {
            return switch (message) {
                case VoteMessage.Request request -> {
                    var assignment = assignments.get(message.groupUid());
                    yield assignment == null ? Optional.empty() : voter.respond(sender, request, assignment);
                }
                case VoteMessage.Release release -> {
                    voter.onRelease(sender, release);
                    yield Optional.empty();
                }
                case VoteMessage.Response _,VoteMessage.Rollback _ -> Optional.empty();
            };
        } catch (IOException e) {
            LOG.error("Cannot persist the vote for node {} in group {}; the request gets no response: {}",
                    sender.node(),
                    groupName(message.groupUid()), e.toString());
            return Optional.empty();
        }
    }

    /** @param echo the last nonce received from the peer */
    private void send(Member receiver, InetSocketAddress peer, List<VoteMessage> messages, long echo) {
        for (var datagram : codec.encode(new VotePacket(self(), currentNonce(), echo, messages), receiver)) {
            try {
                channel.send(datagram, peer);
            } catch (IOException | RuntimeException e) {
                LOG.debug("Cannot send a vote packet to {}; the next round sends a new one: {}", peer, e.toString());
            }
        }
    }

    /** On return, a successor can use the UDP address and the state directory. */
    @Override
    public void close() throws IOException {
        channel.close();
        voteWriters.shutdown();
        releaseWriter.shutdown();
        store.close();
        try {
            listener.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
