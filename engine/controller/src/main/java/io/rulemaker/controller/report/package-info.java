/**
 * Plain records with the results of analyses. Members handle them only as an opaque {@link
 * io.rulemaker.controller.port.AnalysisResult}.
 */
@NullMarked
package io.rulemaker.controller.report;

import org.jspecify.annotations.NullMarked;
