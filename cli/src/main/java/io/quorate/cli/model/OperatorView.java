package io.quorate.cli.model;

import io.quorate.version.Version;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the leader election Lease says about the operator.
 *
 * @param version an empty text if it is not known
 * @param stale why no status may be up to date; an empty text if nothing suggests that
 * @param notice anything else that the user should know, or an empty text
 */
public record OperatorView(String version, String stale, String notice) {

    /** For a user who may not read the Lease. */
    public static final OperatorView UNKNOWN = new OperatorView("", "", "");

    /** The leader renews every second, and is replaced after about ten. The rest allows for a clock that is slightly off. */
    private static final Duration MAX_AGE = Duration.ofSeconds(30);
    /** The only release that does not write its version into the Lease. */
    private static final String UNVERSIONED = "0.1.0";

    /** @param holder the Lease's holder identity, or null */
    public static OperatorView of(String namespace, String holder, Optional<Instant> renewTime, Instant now) {
        var check = " Run `kubectl get pods -n " + namespace + "`.";
        if (GroupView.orEmpty(holder).isEmpty() || renewTime.isEmpty()) {
            return new OperatorView("", "No operator is the leader, so the status may be out of date." + check, "");
        }
        var mark = holder.lastIndexOf(Version.IN_LEASE_HOLDER);
        var version = mark < 0
                ? UNVERSIONED
                : holder.substring(mark + Version.IN_LEASE_HOLDER.length());
        var renewed = renewTime.get();
        return new OperatorView(version, renewed.plus(MAX_AGE).isAfter(now)
                ? ""
                : "The operator has not renewed its Lease since " + renewed.truncatedTo(ChronoUnit.SECONDS)
                        + ", so the status may be out of date." + check,
                version.equals(Version.NUMBER)
                        ? ""
                        : "The operator has version " + version + " and this plugin " + Version.NUMBER
                                + ". Install the plugin of the operator's version.");
    }

    public static OperatorView withoutLease(String namespace, String name) {
        return new OperatorView("", "",
                "Cannot tell whether the operator is running: there is no Lease " + name + " in namespace " + namespace
                        + ". Set --operator-namespace and --lease if it is installed elsewhere.");
    }

    public static OperatorView unreachable() {
        return new OperatorView("", "The API server does not answer, so the status may be out of date.", "");
    }

    public List<String> warnings() { return Stream.of(stale, notice).filter(text -> !text.isEmpty()).toList(); }
}
