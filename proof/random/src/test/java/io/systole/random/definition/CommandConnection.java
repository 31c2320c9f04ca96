package io.systole.random.definition;

import io.systole.cib.document.Element;
import io.systole.control.Cluster;
import io.systole.control.ClusterReply;
import io.systole.control.cluster.report.Reported;
import io.systole.control.request.execution.ClusterTime;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.simulated.SimulatedCluster;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// The cluster as a command on one simulated host reaches it: each change is a step that a fault may strike.
record CommandConnection(SimulatedCluster cluster, NodeName host, HostCib cib, HostSteps steps)
        implements InvocationHandler, ClusterTime {
    OperatedCluster open() {
        var seen =
                (Cluster)
                        Proxy.newProxyInstance(
                                Cluster.class.getClassLoader(),
                                new Class<?>[] {Cluster.class},
                                this);
        return OperatedCluster.forRequest(seen, this, _ -> Policy.CONTINUITY, "root");
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        return switch (method.getName()) {
            case "document" -> cib.document();
            case "change" -> cib.change((Element) arguments[0], (Element) arguments[1], steps);
            case "cleanUp" -> cleanUp((String) arguments[0]);
            case "thisHost" -> new Reported.Known<>(Optional.of(host));
            default ->
                    method.isDefault()
                            ? InvocationHandler.invokeDefault(proxy, method, arguments)
                            : method.invoke(cluster, arguments);
        };
    }

    private ClusterReply cleanUp(String resource) {
        try {
            return steps.take(StepFault.Step.COMMAND, () -> cluster.cleanUp(resource));
        } catch (IOException failure) {
            return new ClusterReply.Refused(String.valueOf(failure.getMessage()));
        }
    }

    @Override
    public Instant instant() {
        return cluster.now();
    }

    @Override
    public void pause() {
        steps.sleep(Duration.ofMillis(500));
    }
}
