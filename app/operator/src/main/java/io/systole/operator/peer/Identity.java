package io.systole.operator.peer;

import io.systole.operator.certificate.ServerCertificate;
import java.util.Optional;

/// The address and certificate by which the other hosts know this `systoled`.
///
/// @param address `HOST:PORT`, or `:PORT` for the host's node name; empty if the others can't reach it
public record Identity(Optional<String> address, ServerCertificate certificate) {}
