package io.reprise.broker.model.replay;

import io.reprise.broker.model.forwarding.SinceLevel;
import java.util.List;

/**
 * What a restore point would be taken for.
 *
 * @param applications the full names of the deployments
 * @param endpoints those to pause for the backup
 * @param warnings sentences on the beans whose work a recovery would not redo
 */
@SinceLevel(4)
public record RestorePointPreview(List<String> applications, EndpointNames endpoints, List<String> warnings) {}
