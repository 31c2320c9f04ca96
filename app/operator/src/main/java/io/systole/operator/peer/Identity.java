package io.systole.operator.peer;

import io.systole.operator.certificate.ServerCertificate;
import java.util.Optional;

/// This daemon, for the others.
///
/// @param address with its port; empty if they can't reach it. Without a host before the colon, the host's name in the cluster
public record Identity(Optional<String> address, ServerCertificate certificate) {}
