/** Parts that all pages share: escaped markup, the frame of a page, figures and plots. */
@NullMarked
package org.ordeal.reports.html;

import org.jspecify.annotations.NullMarked;
