/**
 * The only classes that link against Apache's gRPC client, which a release does not contain. {@link
 * org.ordeal.workloads.application.GrpcEndpoint} loads them; nothing else may import them.
 */
@NullMarked
package org.ordeal.workloads.grpc;

import org.jspecify.annotations.NullMarked;
