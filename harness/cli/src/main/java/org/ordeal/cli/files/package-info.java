/** Commands that read stored runs or configuration files, and start no cluster. */
@NullMarked
package org.ordeal.cli.files;

import org.jspecify.annotations.NullMarked;
