# Areas in order of importance.
areas: [message, sending, pulling, selectors, offsets, topics, retry, clients, dialects, transactions, nameserver, timers, pop, reply, errors, mqadmin, races, settings, limits, sequences, restarts, retention, leases]
