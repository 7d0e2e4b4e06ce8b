package io.quorate.cli.access;

import java.util.Collection;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Suggests names for one that does not exist. */
public final class Spelling {

    private static final int SUGGESTIONS = 3;
    /** No Kubernetes name is longer. */
    private static final int MAX_LENGTH = 253;

    private Spelling() {}

    /** Returns a question that offers the nearest names, after a space; or an empty text if there are no names. */
    public static String suggest(String typed, Collection<String> names) {
        var start = typed.substring(0, Math.min(typed.length(), MAX_LENGTH));
        var distances = names.stream().distinct()
                .collect(Collectors.toMap(name -> name, name -> distance(start, name)));
        var least = distances.values().stream().min(Integer::compare).orElse(0);
        var nearest = distances.keySet().stream().filter(name -> distances.get(name).equals(least)).sorted()
                .limit(SUGGESTIONS).toList();
        return nearest.isEmpty() ? "" : " Did you mean " + String.join(" or ", nearest) + "?";
    }

    /** The Levenshtein distance. */
    private static int distance(String from, String to) {
        var costs = IntStream.rangeClosed(0, to.length()).toArray();
        for (var i = 1; i <= from.length(); i++) {
            var diagonal = costs[0]++;
            for (var j = 1; j <= to.length(); j++) {
                var replaced = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                diagonal = costs[j];
                costs[j] = Math.min(replaced, Math.min(costs[j], costs[j - 1]) + 1);
            }
        }
        return costs[to.length()];
    }
}
