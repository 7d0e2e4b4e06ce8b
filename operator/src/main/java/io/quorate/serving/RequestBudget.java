package io.quorate.serving;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;

/**
 * Bounds the memory of requests whose sender is not authenticated. When the budget is exceeded, the source address that uses most of it
 * loses its oldest request, so a flood from one pod displaces only itself. Among equal sources the latest arrival loses, so that
 * requests still complete when thousands of agents connect at once.
 */
final class RequestBudget {

    static final long BUDGET_BYTES = 16 << 20;
    /** Approximately the TLS buffers and the headers of one request. The budget therefore admits 256 requests. */
    static final long REQUEST_BYTES = 64 << 10;

    /** In the order of their arrival. */
    private final SequencedSet<Request> requests = new LinkedHashSet<>();
    private long usedBytes;

    /** One request's share of the budget. */
    final class Request {

        private final Runnable onAbort;
        /** Empty until the server reveals the address. */
        private String source = "";
        private long bytes;

        private Request(Runnable onAbort) {
            this.onAbort = onAbort;
        }

        void setSource(String address) {
            synchronized (requests) {
                source = address;
            }
        }

        /** Adds to this request's share, which may abort it or others. Does nothing after it was released or aborted. */
        void charge(long moreBytes) {
            synchronized (requests) {
                if (requests.contains(this)) {
                    bytes += moreBytes;
                    usedBytes += moreBytes;
                    while (usedBytes > BUDGET_BYTES) {
                        nextToAbort().abort();
                    }
                }
            }
        }

        /** Returns this request's share to the budget, so that it is never aborted. Returns false if it has no share any more. */
        boolean release() {
            synchronized (requests) {
                var held = requests.remove(this);
                usedBytes -= held ? bytes : 0;
                return held;
            }
        }

        void abort() {
            synchronized (requests) {
                if (release()) {
                    onAbort.run();
                }
            }
        }
    }

    /** @param onAbort ends the request; it must not block */
    Request begin(Runnable onAbort) {
        var request = new Request(onAbort);
        synchronized (requests) {
            requests.add(request);
            request.charge(REQUEST_BYTES);
        }
        return request;
    }

    private Request nextToAbort() {
        Map<String, Long> usage = new HashMap<>();
        Map<String, Request> oldest = new HashMap<>();
        for (var request : requests) {
            usage.merge(request.source, request.bytes, Long::sum);
            oldest.putIfAbsent(request.source, request);
        }
        var heaviest = requests.getLast().source;
        for (var source : usage.entrySet()) {
            if (source.getValue() > usage.get(heaviest)) {
                heaviest = source.getKey();
            }
        }
        return oldest.get(heaviest);
    }
}
