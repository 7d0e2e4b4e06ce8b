package io.quorate.serving;

import java.util.function.Consumer;

/** Who calls the replicas, and trusts those that it was told to. */
public interface CaBundleTarget {

    /**
     * @param host by which they call
     * @param pem whom they trust, as PEM; empty if nobody yet
     * @param update has them trust others; fails if somebody else has told them something meanwhile
     */
    record CaBundle(String host, String pem, Consumer<String> update) {}

    /** @throws IllegalStateException if the chart's objects are not there */
    CaBundle read();
}
