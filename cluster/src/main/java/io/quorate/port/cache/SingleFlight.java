package io.quorate.port.cache;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * What several ask at the same time. All groups and fences of a node that is lost want to know the same of it: the answer to one
 * of them is as good as another, if it was asked for since the other began to look.
 */
public final class SingleFlight<T> {

    /** One question. Who has it as well waits for the answer. */
    private static final class Question<T> {
        /** When it was put last, or came up. */
        private volatile long asked;
        private T answer;

        private Question(long now) {
            asked = now;
        }
    }

    private final LongSupplier nanoTime;
    private final Map<String, Question<T>> questions = new ConcurrentHashMap<>();

    /** @param nanoTime the operator's monotonic clock */
    public SingleFlight(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** @param since the question is put later than that */
    public T get(String about, long since, Supplier<T> ask) {
        var question = questions.computeIfAbsent(about, _ -> new Question<>(nanoTime.getAsLong()));
        synchronized (question) {
            if (question.answer == null || question.asked - since <= 0) {
                var now = nanoTime.getAsLong();
                question.answer = ask.get();
                question.asked = now;
                // No look lasts longer: nobody will ask for these answers.
                questions.values().removeIf(q -> now - q.asked > ReconcileCache.OLD.toNanos());
            }
            return question.answer;
        }
    }
}
