package io.quorate.e2e.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandLine;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.fixture.Cli;
import io.quorate.e2e.fixture.OnOwnCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands that the documentation shows, and compares their output with it. Times, durations and generated names may differ.
 * {@code -Dquorate.docs.write=true} updates the documentation.
 */
@OnOwnCluster
class CliDocsTest {

    private static final List<Path> PAGES = List.of(Path.of("../docs/cli.md"), Path.of("../README.md"));
    private static final Pattern EXAMPLE = Pattern.compile("(?ms)^\\$ kubectl quorate ([^\\n]+)\\n(.*?)(?=^\\$ |^```)");

    private final Map<String, String> outputs = new HashMap<>();
    private Path kubeconfig;

    @Test
    void each_example_shows_what_the_command_prints(ControlPlane plane) throws IOException {
        kubeconfig = plane.adminKubeconfig();
        try (var shop = new Shop(plane)) {
            var mark = plane.audit().mark();
            run("simulate --lose w1", 1);
            run("simulate --each-node", 1);
            run("simulate --each zone", 1);
            run("simulate --drain w4", 0);
            run("move broker -n shop --away --dry-run", 0);
            assertThat(plane.audit().since(mark)).as("writes other than the dry run")
                    .noneMatch(write -> write.user().equals("admin") && !write.resource().equals("relocations"));
            assertThat(plane.kubectl("get", "relocations", "-A", "-o", "name")).isEmpty();

            shop.loseBroker();
            run("status -A", 0);
            run("explain ledger -n shop", 0);
            run("explain pod/broker-0 -n shop", 0);
            run("confirm-stopped", 0);
            var advice = outputs.get("confirm-stopped").lines().toList().getLast().strip();
            assertThat(Cli.run(kubeconfig, advice.replace("kubectl quorate ", "")).exitCode()).isZero();
            Shop.until(() -> shop.groups.activeNode("broker").equals("w5")
                    && shop.groups.status("broker", "Ready").equals("True"));

            run("move broker -n shop --to w6 --for 2h", 0);
            assertThat(shop.groups.nodes("broker")).containsExactly("w6");
            run("history broker -n shop", 0);
            run("move broker -n shop --cancel", 0);
            assertThat(plane.kubectl("get", "relocations", "-A", "-o", "name")).isEmpty();

            plane.kubectl("annotate", "rg", "cache", "-n", "shop", "meta.helm.sh/release-name=cache");
            run("pause cache -n shop", 0);
            Shop.until(() -> shop.groups.reason("cache", "ReadyToFailOver").equals("Paused"));
            plane.kubectl("annotate", "rg", "cache", "-n", "shop", "meta.helm.sh/release-name-");
            run("resume cache -n shop", 0);
            Shop.until(() -> !shop.groups.reason("cache", "ReadyToFailOver").equals("Paused"));
            run("version", 0);
        }

        for (var page : PAGES) {
            compare(page);
        }
        assertThat(EXAMPLE.matcher(Files.readString(PAGES.getFirst())).results().map(example -> example.group(1)))
                .containsExactlyInAnyOrderElementsOf(outputs.keySet());
    }

    private void run(String command, int exitCode) {
        var both = new StringWriter();
        var writer = new PrintWriter(both, true);
        var actual = CommandLine.run(writer, writer, (command + " --kubeconfig=" + kubeconfig).split(" ", -1));
        assertThat(actual).as("the exit code of %s:%n%s", command, both).isEqualTo(exitCode);
        // Progress appears only on a slow machine.
        outputs.put(command, both.toString().replaceAll("(?m)^(Reading \\w+|Simulating): .*\\n", ""));
    }

    private void compare(Path page) throws IOException {
        if (Boolean.getBoolean("quorate.docs.write")) {
            Files.writeString(page, EXAMPLE.matcher(Files.readString(page))
                    .replaceAll(example -> Matcher.quoteReplacement(
                            "$ kubectl quorate " + example.group(1) + "\n" + outputs.get(example.group(1)))));
        }
        assertThat(EXAMPLE.matcher(Files.readString(page)).results().toList()).isNotEmpty()
                .allSatisfy(example -> assertThat(stable(example.group(2))).as("%s in %s", example.group(1), page)
                        .isEqualTo(stable(outputs.get(example.group(1)))));
    }

    /** A slow move also reports what it waits for. */
    private static String stable(String output) {
        return output.replaceAll("(?m)^ *\\d+s  (?!stopped on|ready on).*\\n", "")
                .replaceAll("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z", "TIME").replaceAll(" *\\b\\d+s\\b", " SECONDS")
                .replaceAll("\\p{XDigit}{8}-[-\\p{XDigit}]{27}", "ID").replaceAll("broker-\\w{5}", "NAME")
                .replaceAll(" +", " ");
    }

    @Test
    void the_api_server_accepts_the_translations_from_pacemaker(ControlPlane plane, @TempDir Path dir)
            throws IOException {
        var groups = Pattern.compile("(?s)```yaml\n(.*?)```").matcher(Files.readString(Path.of("../docs/pacemaker.md")))
                .results().map(block -> block.group(1)).toList();

        assertThat(groups).hasSize(3)
                .allSatisfy(group -> assertThat(plane.kubectl("create", "--dry-run=server", "-f",
                        Files.writeString(dir.resolve("group.yaml"), group).toString()))
                        .contains("orders-db created"));
    }
}
