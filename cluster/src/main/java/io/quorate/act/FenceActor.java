package io.quorate.act;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.FencingMethodType;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.core.fence.FenceState.Answer;
import io.quorate.core.fence.FenceState.Attempt;
import io.quorate.core.reason.Reason;
import io.quorate.core.record.Machine;
import io.quorate.core.step.Refusal;
import io.quorate.port.ApiException;
import io.quorate.port.FencingApi;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** Carries attempts out, each by the kind of its method. What was begun already is not begun again. */
public final class FenceActor {

    /** By which the API server says that a webhook takes part in no rehearsal. */
    private static final String NO_REHEARSAL = "does not support dry run";
    /** The chart's admission policy for fencing Jobs. */
    private static final String JOB_POLICY = "quorate-fencing-jobs";
    private static final Answer BEGUN = new Answer(Answer.Kind.RUNNING, "");

    private final FencingApi api;
    private final String namespace;
    private final FencingJob jobs;
    private final Remediation remediations;

    /**
     * @param namespace the operator's
     * @param silent names of nodes that are silent now
     */
    public FenceActor(FencingApi api, String namespace, Supplier<Set<String>> silent) {
        this.api = api;
        this.namespace = namespace;
        jobs = new FencingJob(api, namespace, silent);
        remediations = new Remediation(api);
    }

    /** Declares the node out of service, or takes that back. Returns whether the node was as it was read. */
    public boolean taint(Node node, boolean on) {
        try {
            api.patchNode(node.getMetadata().getName(), on ? NodePatch.outOfService(node) : NodePatch.inService(node));
            return true;
        } catch (ApiException e) {
            if (e.overtaken() || e.untold() && changed(node)) {
                return false;
            }
            throw e;
        }
    }

    private boolean changed(Node node) {
        return api.node(node.getMetadata().getName()).map(n -> n.getMetadata().getResourceVersion())
                .filter(node.getMetadata().getResourceVersion()::equals).isEmpty();
    }

    /** How it stands with the attempt. */
    public Answer answer(NodeFence fence, List<FencingMethod> methods, Attempt attempt, Optional<Node> node) {
        var method = method(methods, attempt);
        if (method.isEmpty()) {
            return failed("FencingMethod " + attempt.method() + " no longer exists");
        }
        return tried(() -> switch (method.get().getSpec().type()) {
            case Job -> jobs.answer(fence, method.get(), attempt);
            case RemediationTemplate -> remediations.answer(fence, method.get(), attempt, node);
            case Person -> new Answer(Answer.Kind.WAITING, "make sure that " + fence.getSpec().node()
                    + " is powered off, then run: kubectl quorate confirm-stopped " + fence.getSpec().node()
                    + " --boot-id " + fence.getSpec().bootId());
        });
    }

    /** Begins with it. What comes back is how it stands then; the API server may have a reason not to let it begin now. */
    public Answer begin(NodeFence fence, List<FencingMethod> methods, Attempt attempt, Optional<Node> node,
            Duration timeout) {
        var method = method(methods, attempt).orElseThrow();
        try {
            return tried(() -> switch (method.getSpec().type()) {
                case Job -> jobs.begin(fence, method, attempt, node, timeout).map(FenceActor::failed).orElse(BEGUN);
                case RemediationTemplate -> remediations.begin(fence, method, attempt);
                case Person -> BEGUN;
            });
        } catch (ApiException e) {
            if (e.code() != 0 && e.code() < HttpURLConnection.HTTP_INTERNAL_ERROR) {
                throw e;
            }
            // A webhook that has died with the node has everything refused so, or keeps the API server from answering.
            return new Answer(Answer.Kind.NONE, e.getMessage());
        }
    }

    /**
     * Why the method could fence nobody now, as far as that shows without doing it; empty if nothing is known against it.
     *
     * @param selected names of the nodes that it is to fence
     * @param matchingNodes returns the names of the nodes on which a pod may run
     */
    public Optional<Refusal> trouble(FencingMethod method, Set<String> selected,
            Function<PodSpec, Set<String>> matchingNodes) {
        var trial = FenceRequest.of(namespace, "quorate-trial", new Machine("", "", "", "", "none"), Set.of("none"), 0,
                Reason.Trial);
        trial.getMetadata().setUid("trial");
        try {
            return switch (method.getSpec().type()) {
                case Job -> jobs.trouble(trial, method, selected, matchingNodes);
                case RemediationTemplate -> remediations.trouble(trial, method);
                case Person -> Optional.empty();
            };
        } catch (ApiException e) {
            if (e.getMessage().contains(NO_REHEARSAL)) {
                return Optional.empty();
            }
            if (!lasting(e)) {
                throw e;
            }
            if (e.getMessage().contains(JOB_POLICY)) {
                // The policy's message names the remedy.
                return refuse(Reason.Forbidden, e.getMessage());
            }
            return e.code() == HttpURLConnection.HTTP_FORBIDDEN
                    ? refuse(Reason.Forbidden,
                            e.getMessage() + "; to allow the request, " + (method.getSpec().job() != null
                                    ? "check the RBAC permissions and resource quotas in namespace " + namespace
                                    : "grant get, create and delete on that kind in a ClusterRole with the label"
                                            + " quorate.io/remediation: \"true\""))
                    : refuse(Reason.Refused, e.getMessage() + "; correct the template");
        }
    }

    /** What to know of the method, though it can be used; may be empty. */
    public static String hint(FencingMethod method) {
        return method.getSpec().type() == FencingMethodType.RemediationTemplate ? Remediation.hint(method) : "";
    }

    static Optional<Refusal> refuse(Reason reason, String message) {
        return Optional.of(Refusal.of("Fence", reason, message));
    }

    /**
     * Takes back what would go on: the node is back, or the next method is to be tried.
     *
     * @param methods all that there are: the one that was used may not select the node any more
     */
    public void end(NodeFence fence, List<FencingMethod> methods, Attempt attempt) {
        method(methods, attempt).filter(m -> m.getSpec().remediationTemplate() != null)
                .ifPresent(m -> remediations.end(fence, m, attempt));
    }

    /** Takes back what nobody has begun with, and would else begin with when the node serves again. */
    public void withdraw(NodeFence fence, List<FencingMethod> methods, Attempt attempt) {
        method(methods, attempt).filter(m -> m.getSpec().job() != null)
                .ifPresent(m -> jobs.withdraw(fence, m, attempt));
        end(fence, methods, attempt);
    }

    private static Optional<FencingMethod> method(List<FencingMethod> methods, Attempt attempt) {
        return methods.stream().filter(m -> m.getMetadata().getName().equals(attempt.method())).findFirst();
    }

    /** One call to the API server. */
    private interface Try {
        Answer answer();
    }

    private static Answer tried(Try what) {
        try {
            return what.answer();
        } catch (ApiException e) {
            if (e.code() == HttpURLConnection.HTTP_CONFLICT) {
                return BEGUN;
            }
            if (lasting(e)) {
                return failed(e.getMessage());
            }
            throw e;
        }
    }

    /** Whether asking again does not change it: no right to it, no such kind, an object that is refused. */
    private static boolean lasting(ApiException e) {
        return e.refused() || e.code() == HttpURLConnection.HTTP_NOT_FOUND;
    }

    private static Answer failed(String why) { return new Answer(Answer.Kind.FAILED, why); }
}
