package io.systole.scheduler.placement.observe;

import io.systole.model.AgentName;
import io.systole.model.NodeName;
import io.systole.model.Role;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The state of a resource and of all its parts for display, in Pacemaker's terms.
public sealed interface ResourceStatus {
    /// Returns the configured id, or the name under which it is shown.
    String name();

    /// Returns the line that describes the resource; for a collective the heading.
    String describe();

    /// A primitive.
    ///
    /// @param pending     the operation in progress (`Starting`), if it is to be shown
    /// @param node        where it is active; empty if that is nowhere or on more than one node
    /// @param missing     why it can't run there, according to a probe (`Not installed`)
    /// @param flags       further properties (`disabled`, `unmanaged` …)
    /// @param description the configured description; shown if it is active on more than one node
    /// @param places      all its nodes, if there is more than one
    record Single(
            String name,
            AgentName agent,
            boolean removed,
            boolean failed,
            Role role,
            Optional<String> pending,
            Optional<NodeName> node,
            Optional<String> missing,
            List<String> flags,
            Optional<String> description,
            List<NodeName> places)
            implements ResourceStatus {
        public Single {
            flags = List.copyOf(flags);
            places = List.copyOf(places);
        }

        /// Returns the state in one or two words.
        public String state() {
            if (failed) return role == Role.PROMOTED ? "FAILED Promoted" : "FAILED";
            return pending.orElse(role.toString());
        }

        @Override
        public String describe() {
            var line =
                    new StringBuilder(80).append(name).append("\t(").append(agent).append("):\t");
            if (removed) line.append(" ORPHANED");
            line.append(' ').append(state());
            node.ifPresent(where -> line.append(' ').append(where));
            missing.ifPresent(text -> line.append(" (").append(text).append(") "));
            line.append(inBrackets(flags));
            description.ifPresent(text -> line.append(" (").append(text).append(')'));
            if (!places.isEmpty()) line.append(' ').append(list(places));
            return line.toString();
        }
    }

    record Group(String name, List<String> flags, List<Single> members) implements ResourceStatus {
        public Group {
            flags = List.copyOf(flags);
            members = List.copyOf(members);
        }

        @Override
        public String describe() {
            return "Resource Group: " + name + inBrackets(flags);
        }
    }

    /// @param child     the id of the cloned resource
    /// @param instances instances that are listed individually
    /// @param tallies   all other instances, grouped by state
    record Clone(
            String name,
            String child,
            List<String> flags,
            List<ResourceStatus> instances,
            List<Tally> tallies)
            implements ResourceStatus {
        public Clone {
            flags = List.copyOf(flags);
            instances = List.copyOf(instances);
            tallies = List.copyOf(tallies);
        }

        @Override
        public String describe() {
            return "Clone Set: " + name + " [" + child + "]" + inBrackets(flags);
        }
    }

    /// @param several  configured with more than one replica
    record Bundle(
            String name, String image, boolean several, List<String> flags, List<Single> replicas)
            implements ResourceStatus {
        public Bundle {
            flags = List.copyOf(flags);
            replicas = List.copyOf(replicas);
        }

        @Override
        public String describe() {
            return (several ? "Container bundle set: " : "Container bundle: ")
                    + name
                    + " ["
                    + image
                    + "]"
                    + flags.stream().map(flag -> " (" + flag + ")").collect(Collectors.joining());
        }
    }

    /// The clone instances in one state, shown as `Started: [ xen1 xen2 ]`.
    record Tally(String state, List<String> where) {
        public Tally {
            where = List.copyOf(where);
        }

        public String describe() {
            return state + ": " + list(where);
        }
    }

    private static String inBrackets(List<String> flags) {
        return flags.isEmpty() ? "" : " (" + String.join(", ", flags) + ")";
    }

    /// Formats a list as `[ A B C ]`.
    static String list(List<?> words) {
        return words.stream().map(Object::toString).collect(Collectors.joining(" ", "[ ", " ]"));
    }
}
