package io.systole.layers.wronghouse.control;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;

@SuppressWarnings("AddressSelection") // wrong on purpose
public final class Network {
    private Network() {}

    public static final class OpensASocket {
        InputStream open() throws IOException {
            return new Socket("xen1", 5405).getInputStream();
        }
    }
}
