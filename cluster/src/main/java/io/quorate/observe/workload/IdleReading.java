package io.quorate.observe.workload;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentCondition;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.quorate.api.v1alpha1.Names;
import io.quorate.core.record.Workload;
import io.quorate.port.ApiException;
import io.quorate.port.ApiReader;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** What becomes of a resource that has no pod at the moment: the workload that made the last one says. */
final class IdleReading {

    private static final String REFUSED = "FailedCreate";

    private final ApiReader api;

    IdleReading(ApiReader api) {
        this.api = api;
    }

    /**
     * None if the workload is gone, or its template names the group's resource no longer.
     *
     * @param since when its last pod had stopped: what was told before then is not about the next one
     */
    Workload of(String namespace, String group, String resource, Workload.Valid last, Instant since) {
        var name = last.name();
        Predicate<PodTemplateSpec> names = template -> names(template, group, resource);
        return switch (last.kind()) {
            case "StatefulSet" -> api.statefulSet(namespace, name).filter(s -> names.test(s.getSpec().getTemplate()))
                    .map(s -> scaled(last, s.getSpec().getReplicas()).orElseGet(
                            () -> next(last, s.getMetadata(), events(namespace, last, since), since)))
                    .orElseGet(Workload.None::new);
            case "Deployment" -> api.deployment(namespace, name).filter(d -> names.test(d.getSpec().getTemplate()))
                    .map(d -> scaled(last, d.getSpec().getReplicas()).orElseGet(
                            () -> next(last, d.getMetadata(), failure(d), since)))
                    .orElseGet(Workload.None::new);
            case Workload.JOB -> job(namespace, last, since, names);
            case "ReplicaSet" -> api.replicaSet(namespace, name).filter(s -> names.test(s.getSpec().getTemplate()))
                    .map(s -> scaled(last, s.getSpec().getReplicas()).orElse(last)).orElseGet(Workload.None::new);
            default -> last.isOpaque() ? last : new Workload.None();
        };
    }

    /** @param finished whether the Job that made the last pod had done its work before it went */
    Workload afterJob(String namespace, String group, String resource, String job, boolean finished) {
        if (finished) {
            return new Workload.Done("Job " + job + " has completed and was deleted", false);
        }
        return scheduled(namespace, group, resource) instanceof Workload.Done next
                ? next
                : new Workload.Failed("Job " + job + " was deleted before Quorate saw it succeed; recreate it", false);
    }

    /** A CronJob that is to make the next one. */
    Workload scheduled(String namespace, String group, String resource) {
        return api.cronJobs(namespace).stream()
                .filter(c -> names(c.getSpec().getJobTemplate().getSpec().getTemplate(), group, resource)).findFirst()
                .<Workload>map(
                        c -> new Workload.Done("CronJob " + c.getMetadata().getName() + " is waiting for its next run",
                                false))
                .orElseGet(Workload.None::new);
    }

    private Workload job(String namespace, Workload.Valid last, Instant since, Predicate<PodTemplateSpec> names) {
        return api.job(namespace, last.name()).filter(j -> names.test(j.getSpec().getTemplate()))
                .map(j -> ended(j).orElseGet(
                        () -> next(last, j.getMetadata(), events(namespace, last, since), since)))
                .orElseGet(Workload.None::new);
    }

    private static boolean names(PodTemplateSpec template, String group, String resource) {
        return Optional.ofNullable(template).map(PodTemplateSpec::getMetadata).filter(m -> m.getLabels() != null)
                .filter(m -> group.equals(m.getLabels().get(Names.GROUP_LABEL)))
                .filter(m -> resource.equals(PodReading.resource(m))).isPresent();
    }

    private static Optional<Workload> scaled(Workload.Valid last, Integer replicas) {
        return Optional.ofNullable(replicas).filter(r -> r == 0).map(r -> new Workload.Idle(
                last.kind() + " " + last.name() + ": spec.replicas is 0; set it to 1 to run the workload"));
    }

    private static Optional<Workload> ended(Job job) {
        var name = "Job " + job.getMetadata().getName();
        var conditions = Optional.ofNullable(job.getStatus()).map(s -> s.getConditions()).orElse(List.of()).stream()
                .filter(c -> "True".equals(c.getStatus())).toList();
        if (conditions.stream().anyMatch(c -> c.getType().equals("Complete"))) {
            return Optional.of(new Workload.Done(name + " has completed", true));
        }
        var again = job.getMetadata().getOwnerReferences().stream().anyMatch(o -> o.getKind().equals("CronJob"));
        return conditions.stream().filter(c -> c.getType().equals("Failed")).findFirst()
                .<Workload>map(c -> new Workload.Failed(name + " has failed"
                        + Optional.ofNullable(c.getMessage()).map(m -> ": " + m).orElse("")
                        + (again ? "" : "; delete and recreate it"), again))
                .or(() -> Optional.ofNullable(job.getSpec().getSuspend()).filter(s -> s)
                        .map(s -> new Workload.Idle(name + ": spec.suspend is true; set it to false to run the Job")));
    }

    private static Workload next(Workload.Valid last, ObjectMeta meta, Optional<String> refused, Instant since) {
        return refused.<Workload>map(why -> new Workload.Refused(last, why, since, woken(meta))).orElse(last);
    }

    /** Anybody may write anything there. */
    private static Instant woken(ObjectMeta meta) {
        try {
            return Optional.ofNullable(meta.getAnnotations()).map(a -> a.get(Names.WOKEN)).map(Instant::parse)
                    .orElse(Instant.EPOCH);
        } catch (DateTimeParseException _) {
            return Instant.EPOCH;
        }
    }

    /** Only a Deployment keeps what its ReplicaSet was told; of the others there are events. */
    private static Optional<String> failure(Deployment deployment) {
        return Optional.ofNullable(deployment.getStatus()).map(s -> s.getConditions()).orElse(List.of()).stream()
                .filter(c -> c.getType().equals("ReplicaFailure") && "True".equals(c.getStatus()))
                .map(DeploymentCondition::getMessage).findFirst();
    }

    /** What there are no rights for is not worth a whole look. */
    private List<Event> told(String namespace, Workload.Valid last) {
        try {
            return api.events(namespace, last.kind(), last.name(), REFUSED);
        } catch (ApiException e) {
            if (e.code() == HttpURLConnection.HTTP_FORBIDDEN) {
                return List.of();
            }
            throw e;
        }
    }

    /** The first: those that follow say the same with other names. */
    private Optional<String> events(String namespace, Workload.Valid last, Instant since) {
        return told(namespace, last).stream()
                .filter(e -> e.getLastTimestamp() != null && Instant.parse(e.getLastTimestamp()).isAfter(since))
                .min(Comparator.comparing(e -> e.getMetadata().getCreationTimestamp())).map(Event::getMessage);
    }
}
