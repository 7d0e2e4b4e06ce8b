package io.quorate.e2e.advice;

import io.quorate.e2e.fixture.OnOwnCluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The part of {@link AdviceTest} that changes the installation. */
@OnOwnCluster
@Sharded
class InstallationAdviceTest {

    static Stream<Arguments> troubles() {
        return Stream.of(Trouble.values()).filter(Trouble::isClusterWide)
                .flatMap(Trouble::cases);
    }

    @ParameterizedTest
    @MethodSource("troubles")
    void the_first_advice_ends_the_stall(Trouble trouble, Story.Owners owners, Scene scene) {
        trouble.play(scene, owners);
    }
}
