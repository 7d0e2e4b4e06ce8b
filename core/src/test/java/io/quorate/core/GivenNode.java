package io.quorate.core;

import io.quorate.core.record.Allocation;
import io.quorate.core.record.Claim;
import io.quorate.core.record.Evidence;
import io.quorate.core.record.Machine;
import io.quorate.core.record.NodeRecord;
import io.quorate.core.spec.Constraint;
import io.quorate.core.spec.Declaration;
import io.quorate.core.state.Barrier;
import io.quorate.core.state.Heartbeat;
import io.quorate.core.state.LivenessTiming;
import io.quorate.core.state.NodeHealth;
import io.quorate.core.state.NodeProblem;
import io.quorate.core.state.ObservedFence;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.state.OutOfService;
import io.quorate.core.state.Preference;
import io.quorate.core.state.Recorded;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A node of a situation, as its text tells of it. */
final class GivenNode {
    /** The default of {@code operator.massSilenceDelay}. */
    private static final Duration DELAY = Duration.ofMinutes(1);

    private final String name;
    private final Declaration declared;
    private final Recorded recorded;
    private Heartbeat heartbeat = Heartbeat.heard(Duration.ofSeconds(2));
    private boolean exists = true;
    private Duration notReady = Duration.ZERO;
    private boolean cordoned;
    private Optional<String> remediation = Optional.empty();
    private OutOfService outOfService = OutOfService.ABSENT;
    private String boot = "1";
    private String serial = "";
    private String uid = "";
    private boolean clone;
    private boolean unrecorded;
    private Optional<NodeRecord.Recovery> recovery = Optional.empty();
    private Instant since = Given.EARLIER;
    private List<Instant> losses = List.of();
    private String fencedBoot = "";
    private String notedBoot = "";
    private final Map<String, Long> free = new LinkedHashMap<>();
    private final List<Barrier> barriers = new ArrayList<>();
    private final List<ObservedFence> fences = new ArrayList<>();
    private final List<Allocation> others = new ArrayList<>();
    private final List<String> softTaints = new ArrayList<>();
    private Optional<String> alsoListedBy = Optional.empty();
    private int load;
    private Optional<NodeProblem> problem = Optional.empty();
    private Preference preference = Preference.MET;
    private ObservedNode.Fencer fencer = ObservedNode.Fencer.NOTHING;
    private Optional<Long> allotted;
    private List<String> apart;
    private Map<String, Long> asked;

    /** @param asked what the group asks of it, as its room says */
    GivenNode(String name, Declaration declared, Recorded recorded, Map<String, Long> asked) {
        this.name = name;
        this.declared = declared;
        this.recorded = recorded;
        this.asked = asked;
        allotted = recorded instanceof Recorded.Present(var record, var _)
                ? record.held().filter(c -> c.node().equals(name)).map(Claim::epoch)
                : Optional.empty();
        apart = declared.constraints().stream()
                .filter(c -> c.kind() == Constraint.Kind.DIFFERENT_NODE && c.required()).map(Constraint::group).sorted()
                .toList();
    }

    /**
     * {@code online}, {@code silent 25s}, {@code unproven 3s}, {@code together 40s} (silent with most others, not believed for that long), {@code not-ready 5s} or {@code missing}; then, after
     * commas: {@code slow 30s} (renews less often, and may be silent for that much longer), {@code overdue} (an unproven node has missed its first renewal), {@code cordoned}, {@code remediated}, {@code out-of-service}, {@code contradicted}, {@code declared out of service by us}, {@code boot 2}, {@code another machine},
     * {@code clone} (another machine, from the same disk image), {@code registered anew}, {@code no record}, {@code record up|down}, {@code up for 5m},
     * {@code lost 40m and 20m and 1m ago}, {@code allotted 3} (for what its pods ask), {@code allotted 3 for cpu 1}, {@code apart from nobody} (as its room says, whatever the group declares),
     * {@code not allotted}, {@code listed by shop/other}, {@code room of shop/other [for cpu 2]}, {@code room of shop/other apart from this}, {@code free cpu 2
     * memory 4}, {@code load 300}, {@code unhealthy 1m} (the limit is 30s), {@code unpreferred 100}, {@code crowded 100}, {@code barrier WORDS}, {@code soft-taint KEY}, {@code fenceable [by a person]}, {@code broken method}, {@code fenced boot 1}, {@code noted boot
     * 1} (its record says that it renewed its Lease under the taint), and {@code fence
     * running|succeeded|failed|contradicted|attested [for its silence] of boot 1 [on another machine] covers db-0 and db-1}.
     */
    ObservedNode read(String text) {
        for (var part : text.split(", ")) {
            var words = part.split(" ", 2);
            word(words[0], words.length > 1 ? words[1] : "");
        }
        var machine = exists ? machine() : new Machine("", "", "", "", "");
        var room = new ObservedNode.Room(free, load, barriers, softTaints, preference, problem,
                alsoListedBy.map(Set::of).orElse(Set.of()));
        var bare = new ObservedNode(name, exists, machine, heartbeat, exists && notReady.isZero(), notReady, cordoned,
                remediation, outOfService, room, fences, fencer, Optional.empty());
        if (unrecorded || !listed() && recovery.isEmpty()) {
            return bare;
        }
        return new ObservedNode(name, exists, machine, heartbeat, exists && notReady.isZero(), notReady, cordoned,
                remediation, outOfService, room, fences, fencer,
                Optional.of(record(machine, bare.standing(Given.DOWN_AFTER)))
                        .map(r -> alsoListedBy.map(r::listedBy).orElse(r)));
    }

    private Machine machine() {
        var same = Given.machine(name, serial, uid, boot);
        return clone
                ? new Machine(same.nodeUid(), same.systemUuid() + "-clone", same.machineId(), "", same.bootId())
                : same;
    }

    private boolean listed() {
        return declared.lists(name) || !notedBoot.isEmpty()
                || recorded instanceof Recorded.Present(var record, var _) && record.owners().contains(name)
                || recorded instanceof Recorded.Absent(var owners) && owners.contains(name);
    }

    private void word(String first, String rest) {
        switch (first) {
            case "online" -> {
            }
            case "silent" -> heartbeat = Heartbeat.heard(Given.span(rest));
            case "unproven" ->
                heartbeat = new Heartbeat(Heartbeat.Kind.UNPROVEN, Given.span(rest), Given.span(rest), Duration.ZERO);
            case "overdue" -> heartbeat = new Heartbeat(Heartbeat.Kind.UNPROVEN, heartbeat.unrenewedFor().plus(DELAY),
                    LivenessTiming.DEFAULT_INTERVAL, DELAY);
            case "together" -> heartbeat = new Heartbeat(Heartbeat.Kind.MASS_SILENCE,
                    DELAY.plusSeconds(20).minus(Given.span(rest)), LivenessTiming.DEFAULT_INTERVAL, DELAY);
            case "not-ready" -> notReady = Given.span(rest);
            case "missing" -> exists = false;
            case "slow" -> heartbeat = new Heartbeat(Heartbeat.Kind.HEARD, heartbeat.unrenewedFor(),
                    Given.span(rest).dividedBy(2).plus(LivenessTiming.DEFAULT_INTERVAL), Given.span(rest));
            case "cordoned" -> cordoned = true;
            case "remediated" -> remediation = Optional.of("SelfNodeRemediation medik8s/" + name + "-x7k2p");
            case "out-of-service" -> outOfService = OutOfService.UNCONTRADICTED;
            case "declared" -> outOfService = OutOfService.OWN;
            case "contradicted" -> outOfService = OutOfService.CONTRADICTED;
            case "boot" -> boot = rest;
            case "another" -> serial = "-other";
            case "clone" -> clone = true;
            case "registered" -> uid = "-anew";
            case "no" -> unrecorded = true;
            case "record" -> recovery = Optional.of(GivenGroup.constant(NodeRecord.Recovery.class, rest));
            case "up" -> since = Given.NOW.minus(Given.span(rest.substring(4)));
            case "lost" -> losses = Stream.of(rest.replace(" ago", "").split(" and "))
                    .map(t -> Given.NOW.minus(Given.span(t))).toList();
            case "allotted" -> {
                var terms = rest.split(" for ");
                allotted = Optional.of(Long.parseLong(terms[0]));
                asked = terms.length > 1 ? Given.amounts(terms[1]) : asked;
            }
            case "apart" -> apart = List.of();
            case "not" -> allotted = Optional.empty();
            case "room" -> others.add(other(rest.substring(3)));
            case "free" -> free.putAll(Given.amounts(rest));
            case "soft-taint" -> softTaints.add(rest);
            case "listed" -> alsoListedBy = Optional.of(rest.substring("by ".length()));
            case "unpreferred" -> preference = new Preference(Integer.parseInt(rest), 0);
            case "crowded" -> preference = new Preference(0, Integer.parseInt(rest));
            case "unhealthy" -> problem = Optional
                    .of(new NodeProblem("KernelDeadlock=True", Given.NOW.minus(Given.span(rest)).plusSeconds(30)));
            case "load" -> load = Integer.parseInt(rest);
            case "barrier" -> barriers.add(new Barrier(rest, "suits the pod", !rest.startsWith("taint ")));
            case "fenceable" -> fencer = rest.isEmpty() ? ObservedNode.Fencer.METHOD : ObservedNode.Fencer.PERSON;
            case "broken" -> fencer = ObservedNode.Fencer.BROKEN;
            case "noted" -> notedBoot = "boot-" + rest.substring(5);
            case "fenced" -> fencedBoot = "boot-" + rest.substring(5);
            case "fence" -> fences.add(fence(rest));
            default -> throw new IllegalArgumentException(name + ": " + first + " " + rest);
        }
    }

    private Allocation other(String text) {
        var group = text.split(" ")[0];
        return new Allocation(group, "uid-of-" + group, 1,
                text.contains(" for ") ? Given.amounts(text.split(" for ")[1]) : Map.of(),
                text.endsWith("apart from this") ? List.of(declared.key()) : List.of());
    }

    private ObservedFence fence(String text) {
        var words = text.split(" of boot | covers ");
        var attested = words[0].equals("attested");
        var boot = words[1].split(" on another machine")[0];
        var other = boot.equals(words[1]) ? "" : "-other";
        var state = words[0].replace(" for its silence", "");
        return new ObservedFence("fence-" + name + (boot.equals("1") ? "" : "-" + boot),
                Given.machine(name, other, "", boot), Set.copyOf(Given.names(words[2])),
                attested ? Evidence.Kind.Attested : Evidence.Kind.NodeFenced,
                attested ? ObservedFence.State.SUCCEEDED : GivenGroup.constant(ObservedFence.State.class, state), "",
                Given.EARLIER.plusSeconds(10), state.equals(words[0]),
                Optional.of("ipmi, attempt 1 of 2, until 2026-11-23T12:01:10Z")
                        .filter(_ -> words[0].equals("running")));
    }

    private NodeRecord record(Machine machine, NodeHealth standing) {
        var right = standing == NodeHealth.ONLINE || standing.undecided()
                ? NodeRecord.Recovery.UP
                : NodeRecord.Recovery.DOWN;
        var listed = new NodeRecord(name, exists ? machine.nodeUid() : "uid-" + name, recovery.orElse(right),
                exists ? machine.bootId() : "boot-" + boot,
                outOfService == OutOfService.CONTRADICTED ? machine.bootId() : notedBoot,
                fencedBoot, since, losses, listed() ? List.of(declared.key()) : List.of("shop/others"), others);
        return allotted.map(e -> listed.allot(new Allocation(declared.key(), declared.uid(), e, asked, apart)))
                .orElse(listed);
    }
}
