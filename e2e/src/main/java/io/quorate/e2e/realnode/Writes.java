package io.quorate.e2e.realnode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** What the instances of one group wrote to the file they share: who, where, under which epoch, when. */
public record Writes(Path file) {

    public record Line(String uid, String pod, String node, long epoch, long nanos) {
        static Line of(String text) {
            var words = text.split(" ");
            return new Line(words[0], words[1], words[2], Long.parseLong(words[3]), Long.parseLong(words[4]));
        }

        public Duration until(Line later) { return Duration.ofNanos(later.nanos() - nanos); }

        /** How long after a moment it was written; zero if before. */
        public Duration since(Instant moment) {
            var time = Duration.between(moment, Instant.ofEpochSecond(0, nanos));
            return time.isNegative() ? Duration.ZERO : time;
        }

        /** How long ago it was written. */
        public Duration age() {
            return Duration.between(Instant.ofEpochSecond(0, nanos), Instant.now());
        }
    }

    /**
     * All that one pod wrote lies between these.
     *
     * @param began
     *            the number of the first line
     * @param ended
     *            that of the last
     */
    private record Span(Line first, Line last, int began, int ended) {
        String who() { return first.pod() + "/" + first.uid() + " on " + first.node(); }
    }

    public List<Line> lines() {
        try {
            return Files.readAllLines(file).stream().map(Line::of).toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Line last() { return lines().getLast(); }

    /** The first of the same pod. */
    public Line firstOf(Line one) {
        return lines().stream().filter(line -> line.uid().equals(one.uid())).findFirst().orElseThrow();
    }

    /** The last of the same pod. */
    public Line lastOf(Line one) {
        return lines().stream().filter(line -> line.uid().equals(one.uid())).toList().getLast();
    }

    /** The longest time between two lines of the same pod since then. */
    public Duration longestPause(Line since) {
        var lines = lines().stream().filter(l -> l.uid().equals(since.uid()) && l.nanos() >= since.nanos()).toList();
        return IntStream.range(1, lines.size()).mapToObj(i -> lines.get(i - 1).until(lines.get(i)))
                .max(Comparator.naturalOrder()).orElse(Duration.ZERO);
    }

    /**
     * Returns how long a pod kept writing after another pod had begun: the time from its first to its last line that
     * follows a line of another pod, or zero if there is no such line.
     *
     * <p>The pod's own timestamps are not used. The clock of a paused machine may have stopped, may be stepped when the
     * machine resumes, and may have been read before the pause for a line that is written after it. Each line is instead
     * dated by the other pod's line that precedes it in the file, which is accurate to one write interval.
     */
    public Duration overlapOf(String uid) {
        var preceding = new ArrayList<Line>();
        var latestOfOther = Optional.<Line>empty();
        for (var line : lines().stream().dropWhile(l -> !l.uid().equals(uid)).toList()) {
            if (line.uid().equals(uid)) {
                latestOfOther.ifPresent(preceding::add);
            } else {
                latestOfOther = Optional.of(line);
            }
        }
        return preceding.isEmpty() ? Duration.ZERO : preceding.getFirst().until(preceding.getLast());
    }

    /** Who wrote, in order, and again whenever another one had written in between. */
    public List<String> turns() {
        var turns = new ArrayList<String>();
        for (var line : lines()) {
            if (turns.isEmpty() || !turns.getLast().equals(line.uid())) {
                turns.add(line.uid());
            }
        }
        return turns;
    }

    /**
     * Each pod that began to write before another had ended, or under an older epoch than one before it. Lines are in the order in
     * which they were written, whatever the clocks of their nodes show.
     */
    public List<String> fouls() {
        var spans = new LinkedHashMap<String, Span>();
        var lines = lines();
        for (var number = 0; number < lines.size(); number++) {
            var line = lines.get(number);
            spans.merge(line.uid(), new Span(line, line, number, number),
                    (before, now) -> new Span(before.first(), line, before.began(), now.ended()));
        }
        return fouls(List.copyOf(spans.values()));
    }

    private static List<String> fouls(List<Span> spans) {
        var fouls = new ArrayList<String>();
        for (var later : spans) {
            for (var earlier : spans.subList(0, spans.indexOf(later))) {
                if (earlier.ended() > later.began()) {
                    fouls.add(later.who() + " began before the end of " + earlier.who());
                }
                if (earlier.last().epoch() > later.first().epoch()) {
                    fouls.add(later.who() + " has an older epoch than " + earlier.who());
                }
            }
        }
        return fouls;
    }
}
