package io.quorate.e2e.process;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Runs an action for a range of indexes on eight threads. The actions mostly wait for the API server. */
public final class Parallel {

    private static final int THREADS = 8;

    private Parallel() {}

    /** @throws java.util.concurrent.CompletionException if an action fails */
    public static void each(int from, int to, IntConsumer action) {
        try (var executor = Executors.newFixedThreadPool(THREADS)) {
            CompletableFuture.allOf(IntStream.range(from, to)
                    .mapToObj(i -> CompletableFuture.runAsync(() -> action.accept(i), executor))
                    .toArray(CompletableFuture[]::new)).join();
        }
    }
}
