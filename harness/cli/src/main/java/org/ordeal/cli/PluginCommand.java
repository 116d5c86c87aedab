package org.ordeal.cli;

import java.util.concurrent.Callable;

/**
 * A command of a plug-in, found by {@link java.util.ServiceLoader}. It has picocli's {@code
 * Command} annotation and a public constructor without parameters, and returns the exit code. If it
 * is {@code hidden}, it is a command of {@code ordeal dev}.
 */
public interface PluginCommand extends Callable<Integer> {}
