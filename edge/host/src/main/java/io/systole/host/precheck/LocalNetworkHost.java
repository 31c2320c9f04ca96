package io.systole.host.precheck;

import io.systole.cib.document.Element;
import io.systole.control.guest.network.NetworkHost;
import io.systole.control.guest.network.NetworkProbe;
import io.systole.control.guest.network.NetworkReport;
import io.systole.host.protocol.ConfigurationToken;
import io.systole.host.protocol.HelperRequest;
import io.systole.host.protocol.RootHelper;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// The [NetworkHost] of `systoled`. The root helper makes the tests.
public final class LocalNetworkHost implements NetworkHost {
    private final PacemakerTools tools;
    private final RootHelper helper;
    private final Supplier<Element> document;
    private final ConfigurationToken token = new ConfigurationToken();

    public LocalNetworkHost(PacemakerTools tools, RootHelper helper, Supplier<Element> document) {
        this.tools = tools;
        this.helper = helper;
        this.document = document;
    }

    @Override
    public List<NetworkProbe> probe(List<NodeName> peers, boolean isFresh) throws IOException {
        return helper
                .run(
                        new HelperRequest.Networks(
                                token.of(document.get()),
                                isFresh,
                                peers.stream().map(NodeName::value).toList()))
                .stream()
                .map(NetworkProbe::parse)
                .toList();
    }

    @Override
    public Map<NodeName, NetworkReport> reports() throws IOException {
        try {
            return tools.reports(NetworkReport.TYPE);
        } catch (ToolException failure) {
            throw new IOException(failure.getMessage(), failure);
        }
    }

    @Override
    public void publish(NetworkReport report) throws IOException {
        try {
            tools.publish(NetworkReport.TYPE, report);
        } catch (ToolException failure) {
            throw new IOException(failure.getMessage(), failure);
        }
    }
}
