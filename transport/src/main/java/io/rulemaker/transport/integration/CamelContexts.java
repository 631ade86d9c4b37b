package io.rulemaker.transport.integration;

import java.util.concurrent.TimeUnit;
import org.apache.camel.StartupSummaryLevel;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.support.PluginHelper;

/** Creates the Camel contexts of integrations, which start silently and stop promptly. */
final class CamelContexts {
  private static final long STOP_TIMEOUT_S = 2;

  private CamelContexts() {}

  static DefaultCamelContext create() {
    return create(CamelContexts.class.getClassLoader());
  }

  /** Creates a context that finds components and their type converters with a class loader. */
  static DefaultCamelContext create(ClassLoader components) {
    DefaultCamelContext context = new DefaultCamelContext(false);
    context.setApplicationContextClassLoader(components);
    PluginHelper.getPackageScanClassResolver(context).addClassLoader(components);
    context.build();
    context.setStartupSummaryLevel(StartupSummaryLevel.Off);
    context.getShutdownStrategy().setTimeUnit(TimeUnit.SECONDS);
    context.getShutdownStrategy().setTimeout(STOP_TIMEOUT_S);
    context.getShutdownStrategy().setSuppressLoggingOnTimeout(true);
    return context;
  }
}
