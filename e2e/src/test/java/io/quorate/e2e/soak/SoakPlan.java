package io.quorate.e2e.soak;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;

/** What goes wrong in a soak, and when: the same for the same seed. */
final class SoakPlan {

    /** Who is struck. */
    enum Victim {
        NODE, OPERATOR, GROUP, CLUSTER
    }

    /** What happens, and to whom; how long it lasts at most (at least half of that), and how often it happens beside the others. */
    enum Trouble {
        NODE_CRASHES(Victim.NODE, 60, 6), // all containers with it
        NODE_HANGS(Victim.NODE, 60, 5), // and goes on where it was
        NODE_REBOOTS(Victim.NODE, 1, 4), // at once
        NODE_IS_DELETED(Victim.NODE, 30, 1), // with the machine
        NODE_OBJECT_IS_DELETED(Victim.NODE, 30, 1), // and the machine runs on, until somebody boots it
        NODE_IS_CALLED_OFF(Victim.NODE, 20, 1), // by somebody who errs
        NODE_IS_CORDONED(Victim.NODE, 20, 2), //
        OPERATOR_IS_KILLED(Victim.OPERATOR, 10, 2), // and started again
        OPERATOR_IS_PAUSED(Victim.OPERATOR, 30, 2), // with whatever it has decided
        OPERATOR_IS_CUT_OFF(Victim.OPERATOR, 30, 2), //
        OPERATOR_HEARS_LATE(Victim.OPERATOR, 20, 1), //
        OPERATOR_IS_TOLD_NOTHING(Victim.OPERATOR, 60, 1), // by its watches, of which none ends
        OPERATOR_IS_REFUSED(Victim.OPERATOR, 20, 2), // every other request, with 429 or 500
        OPERATOR_HAS_A_WRONG_CLOCK(Victim.OPERATOR, 60, 1), //
        OPERATOR_LOSES_ITS_CONNECTIONS(Victim.OPERATOR, 1, 1), // without hearing of it
        POD_IS_DELETED(Victim.GROUP, 1, 2), //
        POD_IS_FORCED(Victim.GROUP, 1, 2), // to go without grace
        POD_LOSES_ITS_FINALIZER(Victim.GROUP, 1, 1), // by hand
        GROUP_IS_MOVED(Victim.GROUP, 1, 3), //
        API_SERVER_IS_AWAY(Victim.CLUSTER, 15, 1), //
        ETCD_IS_AWAY(Victim.CLUSTER, 5, 1);

        final Victim victim;
        private final int longest;
        private final int weight;

        Trouble(Victim victim, int longest, int weight) {
            this.victim = victim;
            this.longest = longest;
            this.weight = weight;
        }
    }

    /** @param number of the victim, from 0 */
    record Event(Duration at, Trouble trouble, int number, Duration lasts) {

        Duration ends() { return at.plus(lasts); }

        @Override
        public String toString() {
            return "%6.1f s  %s %d: %s%s".formatted(at.toMillis() / 1000.0, words(trouble.victim), number + 1,
                    words(trouble), trouble.longest > 1 ? ", " + lasts.toSeconds() + " s" : "");
        }
    }

    static String words(Enum<?> name) { return name.name().toLowerCase(Locale.ROOT).replace('_', ' '); }

    private static final int PAUSE_MS = 3000;
    /** Who looks has to see for a while: otherwise no node is ever found lost, and nothing is shown but blindness. */
    private static final Duration SIGHT = Duration.ofSeconds(60);
    private static final String SEEING = "who looks";

    private final Random random;
    private final Map<Victim, Integer> victims;
    private final Map<String, Duration> busy = new HashMap<>();

    private SoakPlan(long seed, Map<Victim, Integer> victims) {
        random = new Random(seed);
        this.victims = victims;
    }

    /** Nobody is struck by two things at once, a third of the nodes at most, and now and then operators can see. */
    static List<Event> of(long seed, Duration lasts, int nodes, int operators, int groups) {
        var victims = new EnumMap<Victim, Integer>(Map.of(Victim.NODE, nodes, Victim.OPERATOR, operators, Victim.GROUP,
                groups, Victim.CLUSTER, 1));
        return new SoakPlan(seed, victims).events(lasts);
    }

    private List<Event> events(Duration lasts) {
        var events = new ArrayList<Event>();
        var now = Duration.ZERO;
        while (now.compareTo(lasts) < 0) {
            var trouble = any();
            var number = random.nextInt(victims.get(trouble.victim));
            var event = new Event(now, trouble, number,
                    Duration.ofSeconds(trouble.longest - random.nextInt((trouble.longest + 1) / 2)));
            if (free(event)) {
                busy.put(trouble.victim + " " + number, event.ends());
                if (blinds(trouble)) {
                    busy.put(SEEING, event.ends().plus(SIGHT));
                }
                events.add(event);
            }
            now = now.plusMillis(random.nextInt(PAUSE_MS));
        }
        return List.copyOf(events);
    }

    private Trouble any() {
        var all = Trouble.values();
        var left = random.nextInt(List.of(all).stream().mapToInt(t -> t.weight).sum());
        for (var trouble : all) {
            left -= trouble.weight;
            if (left < 0) {
                return trouble;
            }
        }
        throw new IllegalStateException();
    }

    private static boolean blinds(Trouble trouble) {
        return trouble.victim == Victim.OPERATOR || trouble.victim == Victim.CLUSTER;
    }

    private boolean free(Event event) {
        busy.values().removeIf(until -> until.compareTo(event.at()) <= 0);
        var struck = busy.keySet().stream().filter(k -> k.startsWith(Victim.NODE.name())).count();
        return !busy.containsKey(event.trouble().victim + " " + event.number())
                && !(blinds(event.trouble()) && busy.containsKey(SEEING))
                && (event.trouble().victim != Victim.NODE || 3 * (struck + 1) <= victims.get(Victim.NODE));
    }
}
