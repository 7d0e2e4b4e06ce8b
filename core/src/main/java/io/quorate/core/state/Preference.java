package io.quorate.core.state;

/**
 * How far a node falls short of what a group's pods prefer. Lower is better.
 *
 * @param unmet the total weight of the preferred node affinity terms that the node does not match
 * @param peers the same for the preferred rules about other pods. It changes as those come and go, so it replaces no owner of a group that has run
 */
public record Preference(int unmet, int peers) implements Comparable<Preference> {

    public static final Preference MET = new Preference(0, 0);

    @Override
    public int compareTo(Preference other) {
        return unmet == other.unmet ? Integer.compare(peers, other.peers) : Integer.compare(unmet, other.unmet);
    }

    public boolean isBetterThan(Preference other) { return compareTo(other) < 0; }
}
