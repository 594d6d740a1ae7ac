package io.reprise.broker.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.web.settings.WebSettings;
import jakarta.ws.rs.core.Context;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FirstRequestsTest {
    /** Injection during the first request races with concurrent requests, which then fail with 500. */
    @Test
    void everyProviderIsInjectedBeforeTheFirstRequest() throws Exception {
        Map<Field, Boolean> injected = new HashMap<>();
        try (WebDeployment deployment = new WebDeployment(WebSettings.DEFAULTS)) {
            for (Object provider : deployment.singletons()) {
                for (Field field : provider.getClass().getDeclaredFields()) {
                    if (field.isAnnotationPresent(Context.class)) {
                        field.setAccessible(true);
                        injected.put(field, field.get(provider) != null);
                    }
                }
            }
        }

        assertThat(injected).isNotEmpty().doesNotContainValue(false);
    }
}
