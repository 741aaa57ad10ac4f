package dev.pharos.server.service.config;

import dev.pharos.core.config.Configuration;
import dev.pharos.core.memory.ImmutableTreeMap;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.FormalVersions;
import java.lang.ref.SoftReference;
import java.util.AbstractList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Searches configurations, and caches each result until a configuration in the searched namespace
 * changes. Further pages of a result therefore need no new search.
 *
 * <p>It caches up to {@value #CACHED_MAX} results and the same number of data id indexes, and drops
 * them when memory is low. The class is thread-safe.
 */
final class SearchCache {
    private static final int CACHED_MAX = 16;

    private final ConfigStateMachine stateMachine;
    private final Map<ConfigSearch, SoftReference<Result>> cache = new ConcurrentHashMap<>();

    private record Result(
            ImmutableTreeMap<Long, Configuration> searched, List<Configuration> found) {}

    private final Map<Namespace, SoftReference<Index>> indexes = new ConcurrentHashMap<>();

    private record Index(long idsRevision, DataIdIndex dataIds) {}

    SearchCache(ConfigStateMachine stateMachine) {
        this.stateMachine = stateMachine;
    }

    /** Returns the configurations that match the search, ordered by id. */
    List<Configuration> find(ConfigSearch search) {
        FormalVersions versions = stateMachine.formal(search.namespace());
        ImmutableTreeMap<Long, Configuration> all = versions.byId();
        if (search.isUnrestricted()) {
            return all.values();
        }
        SoftReference<Result> reference = cache.get(search);
        Result cached = reference == null ? null : reference.get();
        if (cached != null && cached.searched().isKnownSame(all)) {
            return cached.found();
        }
        List<Configuration> found = scan(search, versions);
        if (cache.size() >= CACHED_MAX) {
            cache.clear();
        }
        cache.put(search, new SoftReference<>(new Result(all, found)));
        return found;
    }

    private List<Configuration> scan(ConfigSearch search, FormalVersions versions) {
        if (search.onlyGroup().isPresent()) {
            return stateMachine.formal(search.namespace(), search.onlyGroup().get()).stream()
                    .filter(search.matcher())
                    .sorted(Comparator.comparingLong(Configuration::id))
                    .toList();
        }
        ImmutableTreeMap<Long, Configuration> all = versions.byId();
        if (search.dataId().isBlank()) {
            return all.values().stream().filter(search.matcher()).toList();
        }
        long[] ids =
                index(search.namespace(), versions)
                        .find(search.dataIdLiteral(), search.dataIdMatcher());
        List<Configuration> found = new ConfigsById(all, ids);
        ConfigSearch others = search.forAnyDataId();
        return others.isUnrestricted() ? found : found.stream().filter(others.matcher()).toList();
    }

    private DataIdIndex index(Namespace namespace, FormalVersions versions) {
        SoftReference<Index> reference = indexes.get(namespace);
        Index cached = reference == null ? null : reference.get();
        if (cached != null && cached.idsRevision() == versions.idsRevision()) {
            return cached.dataIds();
        }
        DataIdIndex made = new DataIdIndex(versions.byId());
        if (indexes.size() >= CACHED_MAX) {
            indexes.clear();
        }
        indexes.put(namespace, new SoftReference<>(new Index(versions.idsRevision(), made)));
        return made;
    }

    /**
     * A list that looks up each configuration only when it is accessed, so that reading one page of
     * a large result is cheap.
     */
    private static final class ConfigsById extends AbstractList<Configuration>
            implements RandomAccess {
        private final ImmutableTreeMap<Long, Configuration> all;
        private final long[] ids;

        ConfigsById(ImmutableTreeMap<Long, Configuration> all, long[] ids) {
            this.all = all;
            this.ids = ids;
        }

        @Override
        public Configuration get(int index) {
            return all.get(ids[index]).orElseThrow();
        }

        @Override
        public int size() {
            return ids.length;
        }
    }
}
