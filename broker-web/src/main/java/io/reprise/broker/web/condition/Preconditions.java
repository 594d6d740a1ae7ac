package io.reprise.broker.web.condition;

import jakarta.ws.rs.core.EntityTag;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates a request's {@code If-Match} and {@code If-None-Match} headers, both of which must hold [RFC 9110 §13.2.2].
 * An object's {@code ETag} is its version. An object without a version matches only {@code *}, which tests whether it
 * exists. Immutable.
 */
public final class Preconditions {
    private final Optional<EntityTags> ifMatch;
    private final Optional<EntityTags> ifNoneMatch;
    private final String objectDescription;

    /** Throws INVALID_PARAMETER if a header is malformed. The description names the object in error messages. */
    public Preconditions(HttpHeaders headers, String objectDescription) {
        this.ifMatch = tags(headers, HttpHeaders.IF_MATCH);
        this.ifNoneMatch = tags(headers, HttpHeaders.IF_NONE_MATCH);
        this.objectDescription = objectDescription;
    }

    private static Optional<EntityTags> tags(HttpHeaders headers, String name) {
        return Optional.ofNullable(headers.getRequestHeaders().get(name))
                .map((List<String> lines) -> EntityTags.parse(name, lines));
    }

    public static EntityTag tag(long version) {
        return new EntityTag(Long.toString(version));
    }

    public boolean isPresent() {
        return ifMatch.isPresent() || ifNoneMatch.isPresent();
    }

    /** Like {@link #notModifiedResponse(EntityTag)}, for a version number. */
    public @Nullable Response notModifiedResponse(long version) {
        return notModifiedResponse(tag(version));
    }

    /** Returns a 304 response if the client has this version, or null. Throws if {@code If-Match} names another. */
    public @Nullable Response notModifiedResponse(EntityTag version) {
        return notModifiedResponse(Optional.of(version));
    }

    /** Like {@link #notModifiedResponse(EntityTag)}, for an object without a version. */
    public @Nullable Response notModifiedResponseUnversioned() {
        return notModifiedResponse(Optional.empty());
    }

    private @Nullable Response notModifiedResponse(Optional<EntityTag> version) {
        requireMatch(version);
        return matchesIfNoneMatch(version)
                ? Response.notModified().tag(version.orElse(null)).build()
                : null;
    }

    /** Throws VERSION_CONFLICT unless the conditions hold for the current version. */
    public void require(long version) {
        require(tag(version));
    }

    /** Like {@link #require(long)}, for any {@code ETag}. */
    public void require(EntityTag version) {
        require(Optional.of(version));
    }

    /** Like {@link #require(long)}, for an existing object without a version. */
    public void requireUnversioned() {
        require(Optional.empty());
    }

    private void require(Optional<EntityTag> version) {
        requireMatch(version);
        if (matchesIfNoneMatch(version)) {
            throw failure(version, HttpHeaders.IF_NONE_MATCH, ifNoneMatch);
        }
    }

    /** Rejects a creation with VERSION_CONFLICT if {@code If-Match} expects the object to exist. */
    public void requireMissing() {
        if (ifMatch.isPresent()) {
            throw new PreconditionFailed(
                    objectDescription + " does not exist, and the request has " + HttpHeaders.IF_MATCH);
        }
    }

    private void requireMatch(Optional<EntityTag> version) {
        if (ifMatch.isPresent() && !matches(ifMatch.get(), version)) {
            throw failure(version, HttpHeaders.IF_MATCH, ifMatch);
        }
    }

    private static boolean matches(EntityTags expectedTags, Optional<EntityTag> version) {
        return version.map(expectedTags::matchStrongly).orElse(expectedTags.any());
    }

    private boolean matchesIfNoneMatch(Optional<EntityTag> version) {
        return ifNoneMatch
                .map(excludedTags -> version.map(excludedTags::matchWeakly).orElse(excludedTags.any()))
                .orElse(false);
    }

    private PreconditionFailed failure(Optional<EntityTag> version, String header, Optional<EntityTags> tags) {
        return new PreconditionFailed(objectDescription
                + version.map(tag -> " has ETag \"" + tag.getValue() + "\"").orElse(" exists and has no ETag")
                + ", which the request's " + header + ": "
                + tags.map(EntityTags::text).orElse("") + " does not allow");
    }
}
