package io.quorate.core.record;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Questions about lists of a few entries: a plan asks them by the hundred, and a stream costs more than its answer. */
public final class Lists {

    private Lists() {}

    /** Those that are such, in order; the list itself where all are. */
    public static <T> List<T> filter(List<T> all, Predicate<T> which) {
        var same = 0;
        while (same < all.size() && which.test(all.get(same))) {
            same++;
        }
        if (same == all.size()) {
            return all;
        }
        var some = new ArrayList<T>();
        for (int i = 0; i < all.size(); i++) {
            if (i < same || which.test(all.get(i))) {
                some.add(all.get(i));
            }
        }
        return List.copyOf(some);
    }

    /** The first that is such. */
    public static <T> Optional<T> find(List<T> all, Predicate<T> which) {
        for (int i = 0; i < all.size(); i++) {
            if (which.test(all.get(i))) {
                return Optional.of(all.get(i));
            }
        }
        return Optional.empty();
    }

    /** Whether one of them is such. */
    public static <T> boolean any(List<T> all, Predicate<T> which) {
        return find(all, which).isPresent();
    }
}
