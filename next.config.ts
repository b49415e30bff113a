import { basename } from 'node:path'
import type { NextConfig } from 'next'
import { PHASE_DEVELOPMENT_SERVER } from 'next/constants'

// Without Cache Components: with them, notFound() and redirect() answer 200, and forms lose their responses without
// JavaScript.
/** The folder of this build; see lib/cli/serve/build.ts. */
const build = process.env.QUORUM_BUILD

const config: NextConfig = {
  // The folder is named after a hash of the sources, so servers that each build them agree on the id.
  ...(build && { distDir: build, generateBuildId: () => basename(build) }),
  poweredByHeader: false,
  reactStrictMode: true,
  devIndicators: false,
  // Metadata is in the head for every usual client, so that a cached page also serves the bots that make link previews.
  htmlLimitedBots: /.*/,
  // The front refuses /_next/image (lib/http/server/check-request.ts); this disables the optimizer itself.
  images: { unoptimized: true },
  typedRoutes: false,
  serverExternalPackages: [
    'pino',
    'nodemailer',
    'pg',
    'graphile-worker',
    'rate-limiter-flexible',
    'openid-client',
    'moment-timezone',
    '@prometheus-io/client',
  ],
  experimental: {
    // Each build has a folder of its own (lib/cli/serve/build.ts), so no later one would find the cache.
    turbopackFileSystemCacheForBuild: false,
    // Nothing reads the source maps of a build, and they would be half of its size.
    turbopackSourceMaps: !build,
    // The largest limit of any page; the front checks the size by page (lib/http/server/check-request.ts).
    serverActions: { bodySizeLimit: '26mb' },
    // Few large scripts instead of many small ones: each that arrives before the first frame costs a slow phone about 10 ms.
    // Sizes are in minified bytes.
    turbopackChunking: { requestCost: 800_000, minChunkSize: 200_000, maxMergeChunkSize: 400_000, maxChunkSize: 0 },
  },
  // Types are checked by `npm run check`, not at each start.
  typescript: { ignoreBuildErrors: true, ...(build && { tsconfigPath: '.next/tsconfig.build.json' }) },
}

/** Refuses `next dev`: it has no database and no settings, so every page would fail. */
export default function configFor(phase: string): NextConfig {
  // Set by lib/cli/serve/serve.ts.
  const isOurServer = Boolean(process.env.NEXT_MANUAL_SIG_HANDLE)
  if (isOurServer || phase !== PHASE_DEVELOPMENT_SERVER) return config

  console.error('Quorum has its own server. Run `npm run dev` instead of `next dev`.')
  process.exit(1)
}
