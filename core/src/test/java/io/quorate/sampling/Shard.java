package io.quorate.sampling;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * One of {@code count} disjoint parts of the slow test cases. Cases are assigned round-robin, so every shard gets an equal share of
 * each list, and all shards take a similar time.
 *
 * @param number from 1 to {@code count}
 */
public record Shard(int number, int count) {

    private static final Pattern FORMAT = Pattern.compile("(\\d{1,3})/(\\d{1,3})");

    public Shard {
        if (number < 1 || number > count) {
            throw invalid(number + "/" + count);
        }
    }

    /** Returns the shard that {@code -Dshard=k/n} names. The default, 1/1, contains every case. */
    public static Shard current() {
        return parse(System.getProperty("shard", "1/1"));
    }

    static Shard parse(String text) {
        var parts = FORMAT.matcher(text);
        if (!parts.matches()) {
            throw invalid(text);
        }
        return new Shard(Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2)));
    }

    private static IllegalArgumentException invalid(String text) {
        return new IllegalArgumentException("-Dshard=" + text + " is invalid: use k/n with 1 <= k <= n <= 999");
    }

    /** Returns the {@link #share} of the current shard, and prints its size. */
    public static <C> List<C> select(String title, List<C> cases) {
        var share = current().share(title, cases);
        System.out.printf("-Dshard=%s has %d of %d %s%n", current(), share.size(), cases.size(), title);
        return share;
    }

    /**
     * Returns this shard's cases, possibly none.
     *
     * @param title what the cases are. It determines the shard of the first case, so that short lists do not all fill the first shards
     * @param cases in an order that is the same in every JVM
     */
    public <C> List<C> share(String title, List<C> cases) {
        var offset = Math.floorMod(title.hashCode(), count);
        return IntStream.range(0, cases.size()).filter(i -> (offset + i) % count == number - 1).mapToObj(cases::get)
                .toList();
    }

    @Override
    public String toString() { return number + "/" + count; }
}
