package io.quorate.report;

import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.quorate.port.Api;
import io.quorate.port.ApiException;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Kubernetes events. They are for people: one that cannot be written (a namespace going away) is logged, no more. */
public final class Events {

    private static final Logger LOG = LoggerFactory.getLogger(Events.class);
    /** Longest note that the API server takes. */
    private static final int LONGEST = 1024;
    /** What helps an object that this version cannot read. */
    static final String TO_BE_READ = "correct the field, or install the Quorate version that supports it";
    /** Where Kubernetes wants events about objects without a namespace. */
    private static final String OF_THE_CLUSTER = "default";

    private final Api api;
    private final Clock clock;
    private final Executor writer;

    /** @param writer writes them, in order: nothing waits for them */
    public Events(Api api, Clock clock, Executor writer) {
        this.api = api;
        this.clock = clock;
        this.writer = writer;
    }

    /** Tells that an object is left alone, which this version cannot read. */
    public void unreadable(HasMetadata object, String why) {
        tell(object, true, "SpecUnreadable", why + "; Quorate ignores this object. To resume, " + TO_BE_READ);
    }

    /** Tells about an object. */
    public void tell(HasMetadata about, boolean warning, String reason, String message) {
        var meta = about.getMetadata();
        var now = clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
        var name = about.getKind() + " " + (meta.getNamespace() == null ? "" : meta.getNamespace() + "/")
                + meta.getName();
        LOG.info("{}: {}: {}", name, reason, message);
        var event = new EventBuilder().withNewMetadata()
                .withNamespace(Optional.ofNullable(meta.getNamespace()).orElse(OF_THE_CLUSTER))
                .withGenerateName(meta.getName() + ".").endMetadata()
                .withNewInvolvedObject().withApiVersion(about.getApiVersion()).withKind(about.getKind())
                .withNamespace(meta.getNamespace()).withName(meta.getName())
                .withUid(meta.getUid()).endInvolvedObject().withType(warning ? "Warning" : "Normal").withReason(reason)
                .withMessage(message.length() > LONGEST ? message.substring(0, LONGEST) : message)
                .withFirstTimestamp(now).withLastTimestamp(now).withCount(1)
                .withReportingComponent("quorate.io/operator").withNewSource().withComponent("quorate").endSource()
                .build();
        writer.execute(() -> {
            try {
                api.create(event);
            } catch (ApiException e) {
                LOG.warn("Cannot write the event {} for {}; the event is dropped: {}", reason, name, e.getMessage());
            }
        });
    }
}
