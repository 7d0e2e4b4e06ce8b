package io.quorate.watch;

import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A change to one object that an informer has already applied to its cache.
 *
 * @param before the previous version; empty if the object was added
 * @param after the current version; empty if the object was deleted
 */
public record CacheEvent<T>(Optional<T> before, Optional<T> after) {

    public static <T> CacheEvent<T> added(T object) {
        return new CacheEvent<>(Optional.empty(), Optional.of(object));
    }

    public static <T> CacheEvent<T> updated(T before, T after) {
        return new CacheEvent<>(Optional.of(before), Optional.of(after));
    }

    public static <T> CacheEvent<T> deleted(T object) {
        return new CacheEvent<>(Optional.of(object), Optional.empty());
    }

    /** Both versions. An update can move an object from one group to another, and then it concerns both groups. */
    Stream<T> versions() {
        return Stream.concat(before.stream(), after.stream());
    }

    /** The current version, or the last known one if the object was deleted. */
    T latest() {
        return after.or(() -> before).orElseThrow();
    }

    /** Whether the object was added or deleted, or the given property differs between its two versions. */
    boolean changes(Function<T, ?> property) {
        return before.isEmpty() || after.isEmpty() || !before.map(property).equals(after.map(property));
    }
}
