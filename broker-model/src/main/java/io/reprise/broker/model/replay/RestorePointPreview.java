package io.reprise.broker.model.replay;

import java.util.List;

/**
 * What a restore point would be taken for.
 *
 * @param applications the full names of the deployments
 * @param endpoints those to pause for the backup
 * @param warnings sentences on the beans whose work a recovery would not redo
 */
public record RestorePointPreview(List<String> applications, EndpointNames endpoints, List<String> warnings) {}
