package org.ordeal.faults.toxiproxy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ordeal.faults.toxiproxy.RequestBodies.ProxyInput;

/** All proxies of one server by name. Thread-safe; calls wait for the network. */
final class ProxyCollection {
  private final EventLoops transport;
  private final boolean loopbackOnly;

  /** Sorted by name, as the index of all proxies is. Guarded by this monitor. */
  private final Map<String, Proxy> proxies = new TreeMap<>();

  ProxyCollection(EventLoops transport, boolean loopbackOnly) {
    this.transport = transport;
    this.loopbackOnly = loopbackOnly;
  }

  /** All proxies, in order of name. */
  synchronized List<Proxy> all() {
    return new ArrayList<>(proxies.values());
  }

  synchronized Proxy get(String name) throws ApiException {
    Proxy proxy = proxies.get(name);
    if (proxy == null) {
      throw new ApiException(404, "proxy not found");
    }
    return proxy;
  }

  synchronized Proxy create(ProxyInput input) throws ApiException {
    if (proxies.containsKey(input.name())) {
      throw new ApiException(409, "proxy already exists");
    }
    return place(input);
  }

  /** Adds a proxy, or puts it in the place of one that has its name but other addresses. */
  synchronized Proxy createOrReplace(ProxyInput input) throws ApiException {
    Proxy existing = proxies.get(input.name());
    if (existing != null) {
      if (!existing.differs(input)) {
        return existing;
      }
      existing.stop();
    }
    return place(input);
  }

  private Proxy place(ProxyInput input) throws ApiException {
    Proxy proxy = new Proxy(input, transport, loopbackOnly);
    if (input.enabled()) {
      proxy.start();
    }
    proxies.put(input.name(), proxy);
    return proxy;
  }

  synchronized void remove(String name) throws ApiException {
    get(name).stop();
    proxies.remove(name);
  }

  /** Stops and removes all. */
  synchronized void clear() {
    proxies.values().forEach(Proxy::stop);
    proxies.clear();
  }
}
