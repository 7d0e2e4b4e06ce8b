package io.quorate.e2e.process;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Does the same for many, eight at once: most of the time each waits for the API server. */
public final class Parallel {

    private static final int AT_ONCE = 8;

    private Parallel() {}

    /** @throws java.util.concurrent.CompletionException when one fails */
    public static void each(int from, int to, IntConsumer doing) {
        try (var hands = Executors.newFixedThreadPool(AT_ONCE)) {
            CompletableFuture.allOf(IntStream.range(from, to)
                    .mapToObj(i -> CompletableFuture.runAsync(() -> doing.accept(i), hands))
                    .toArray(CompletableFuture[]::new)).join();
        }
    }
}
