package io.rulemaker.controller.port;

/**
 * The result of an analysis that a node service ran. Members replicate it and pass it to clients
 * without reading it.
 */
public interface AnalysisResult extends Message {}
