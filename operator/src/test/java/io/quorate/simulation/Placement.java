package io.quorate.simulation;

import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.record.NodeRecords;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Which groups occupy which nodes at one moment, with a pod or a reservation. */
record Placement(List<Occupant> occupants) {

    /**
     * @param boundCpus the requests of the group's pods that are bound to the node
     * @param cpus the requests once all its pods are bound
     */
    record Occupant(String group, String node, int boundCpus, int cpus) {}

    static Placement of(World world) {
        var occupants = new ArrayList<Occupant>();
        for (var node : world.machines.keySet()) {
            var bound = new HashMap<String, Integer>();
            Optional.ofNullable(world.server.maps.get("node-" + node)).flatMap(NodeRecords::parse)
                    .ifPresent(record -> record.allocations().forEach(a -> bound.put(Neighbourhood.name(a), 0)));
            world.server.podsBoundNow(node).stream().filter(pod -> !Shapes.over(pod))
                    .forEach(pod -> bound.merge(group(world, pod), Controllers.asks(pod), Integer::sum));
            bound.forEach((group, cpus) -> occupants
                    .add(new Occupant(group, node, cpus, Math.max(cpus, world.neighbourhood.cpus(group)))));
        }
        return new Placement(List.copyOf(occupants));
    }

    /** Also finds the group of a pod that has lost its label. */
    private static String group(World world, Pod pod) {
        return world.controllers.templates.get(pod.getMetadata().getOwnerReferences().getFirst().getName()).group();
    }

    boolean has(String group, String node) {
        return occupants.stream().anyMatch(o -> o.group().equals(group) && o.node().equals(node));
    }

    /** Returns the occupants of a node other than the given group. */
    Stream<Occupant> others(String group, String node) {
        return occupants.stream().filter(o -> !o.group().equals(group) && o.node().equals(node));
    }
}
