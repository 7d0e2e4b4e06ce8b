package io.quorate.e2e.advice;

import static io.quorate.e2e.fixture.Scene.STATEFUL_SET;

import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.TestOperator;
import io.quorate.e2e.kwok.KwokNode;
import java.time.Clock;
import java.time.Duration;

/** The group {@code db} with fixed nodes or in a pool, and its operator. */
final class Story {

    enum Owners {
        FIXED, POOL
    }

    private final Scene scene;
    private final Owners owners;
    private TestOperator operator;

    Story(Scene scene, Owners owners) {
        this.scene = scene;
        this.owners = owners;
        operator = scene.operator();
    }

    Scene scene() { return scene; }

    boolean inPool() { return owners == Owners.POOL; }

    /** @param spec lines to add to the group's spec */
    void create(String spec, String... workload) {
        scene.create(workload);
        scene.create((inPool() ? Scene.POOL_GROUP : Scene.GROUP) + spec);
    }

    /** Creates the group with a StatefulSet, and returns the node on which it becomes ready. */
    KwokNode start() {
        return start(STATEFUL_SET);
    }

    KwokNode start(String... workload) {
        create("", workload);
        return scene.awaitActive();
    }

    /** @param ahead how far the new operator's clock is ahead, for a stall that takes minutes */
    void restartOperator(Duration ahead) {
        operator.close();
        operator = scene.operator(Clock.offset(Clock.systemUTC(), ahead));
    }
}
