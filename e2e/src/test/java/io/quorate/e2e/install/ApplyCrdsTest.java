package io.quorate.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.fixture.ApiVersion;
import io.quorate.e2e.fixture.HelmChart;
import io.quorate.e2e.fixture.HelmHook;
import io.quorate.e2e.fixture.OnOwnCluster;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.process.CommandFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests {@code kubectl quorate apply-crds} with only the permissions of the chart's hook. */
@OnOwnCluster
class ApplyCrdsTest {

    private static final String CRDS = "../charts/quorate/crds/";
    private static final String GROUPS = "resourcegroups.quorate.io";
    private static final String FIELD = "/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/";

    @BeforeEach
    void grantHookPermissions(ControlPlane plane) throws IOException {
        var hook = HelmChart.template(plane, "--show-only", "templates/upgrade.yaml");
        plane.kubectl("apply", "-f",
                Files.writeString(plane.dir().resolve("rights.yaml"), Stream.of(hook.split("---\n"))
                        .filter(object -> !object.contains("kind: Job")).collect(Collectors.joining("---\n")))
                        .toString());
    }

    @AfterEach
    void restore(ControlPlane plane) {
        plane.kubectl("apply", "--server-side", "--force-conflicts", "-f", CRDS);
    }

    @Test
    void a_missing_crd_is_created_and_an_older_one_is_updated(ControlPlane plane) {
        plane.kubectl("delete", "crd", "fencingmethods.quorate.io");
        patchCrd(plane, "{\"op\":\"remove\",\"path\":\"" + FIELD + "failover/properties/notReadyFor\"}");

        assertThat(HelmHook.applyCrds(plane)).contains(GROUPS + ": applied", "fencingmethods.quorate.io: applied");

        // Kubernetes 1.30 drops selectableFields, which another CRD uses, so only this CRD is compared there.
        assertThat(plane.kubectl("diff", "--server-side", "--force-conflicts", "-f",
                ApiVersion.isAtLeast(plane, 31) ? CRDS : CRDS + GROUPS + ".yaml")).isEmpty();
    }

    @Test
    @Sharded
    void a_newer_crd_is_left_unchanged(ControlPlane plane) {
        patchCrd(plane, "{\"op\":\"add\",\"path\":\"" + FIELD + "later\",\"value\":{\"type\":\"string\"}}");
        var newer = plane.kubectl("get", "crd", GROUPS, "-o", "yaml");

        assertThat(HelmHook.applyCrds(plane)).contains(GROUPS + ": unchanged, because the cluster's CRD is newer and"
                + " has v1alpha1 spec.later");

        assertThat(plane.kubectl("get", "crd", GROUPS, "-o", "yaml")).isEqualTo(newer);
    }

    @Test
    @Sharded
    void a_diverged_crd_is_rejected_before_any_crd_is_changed(ControlPlane plane) {
        patchCrd(plane, "{\"op\":\"move\",\"from\":\"" + FIELD + "priority\",\"path\":\"" + FIELD + "weight\"}");
        var before = plane.kubectl("get", "crds", "-o", "yaml");

        assertThatExceptionOfType(CommandFailed.class).isThrownBy(() -> HelmHook.applyCrds(plane))
                .satisfies(e -> assertThat(e.stderr()).contains(GROUPS, "it has v1alpha1 spec.weight,"
                        + " and lacks v1alpha1 spec.priority", "Nothing was changed"));

        assertThat(plane.kubectl("get", "crds", "-o", "yaml")).isEqualTo(before);
    }

    private static void patchCrd(ControlPlane plane, String operation) {
        plane.kubectl("patch", "crd", GROUPS, "--type=json", "-p", "[" + operation + "]");
    }
}
