package io.quorate.core.spec;

import java.time.Duration;
import java.time.Instant;

/**
 * How a group with {@code spec.owners} selects its owners.
 *
 * @param selector the label selector, for messages
 * @param replaceAfter how long an owner may be down before it is replaced
 * @param created when the group was created
 */
public record OwnerPool(String selector, int count, Duration replaceAfter, Instant created) {}
