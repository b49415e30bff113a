// The classes of the site's addresses, for the server and the browser. Each function takes a path without its query
// string. The gate keeps its own list of what is open (lib/http/gate/open-paths.ts). It still relies on this file:
// static files skip it, `isApiPath` rules out server actions, and `isOffPath` says what a closed site lacks.

type PathClass = (path: string) => boolean

// Next's own

export const isNextPath: PathClass = (path) => path.startsWith('/_next/')

export const isBuildFilePath: PathClass = (path) => path.startsWith('/_next/static/')

/** A file of the build, or one of those in `public/`. */
export function isStaticFilePath(path: string, publicFiles: ReadonlySet<string>): boolean {
  return isBuildFilePath(path) || publicFiles.has(path)
}

/**
 * Whether a decoded path is internal to Next and must be hidden. Under `/_next/`, production serves only static files.
 * The image optimizer is hidden in development too: it would fetch any URL of this site, and wait forever on a stream.
 */
export function isNextInternalPath(path: string, dev: boolean): boolean {
  if (!/^\/_next\b/.test(path)) return /^\/_(?:error|not-found|global-error)\b/.test(path)

  return dev ? path.startsWith('/_next/image') : !isBuildFilePath(path)
}

// The API

export const isApiPath: PathClass = (path) => path === '/api' || path.startsWith('/api/')

export const isBoardCommandsPath: PathClass = (path) => /^\/api\/boards\/[^/]+\/commands$/.test(path)

export const isBoardStreamPath: PathClass = (path) => /^\/api\/boards\/[^/]+\/stream$/.test(path)

export const takesPatch: PathClass = (path) => /^\/api\/organize\/events\/[^/]+$/.test(path)

/** One-click unsubscribe (RFC 8058) and inbound email from mail providers send multipart bodies. */
export const takesMultipart: PathClass = (path) => /^\/api\/(?:unsubscribe\/[^/]+|mail\/inbound(?:\/mime)?)$/.test(path)

// Pictures

const isLinkPreviewPath: PathClass = (path) =>
  /^\/(?:(?:events|notes)\/[^/]+\/|about\/|embed\/)?picture\.png$/.test(path)

const isGeneratedCoverPath: PathClass = (path) => /^\/covers\/tables\/[^/]+$/.test(path)

const isMailCoverPath: PathClass = (path) => /^\/covers\/[^/]+$/.test(path)

const isUploadedPicturePath: PathClass = (path) => /^\/pictures\/[^/]+$/.test(path)

const isHelpPicturePath: PathClass = (path) => /^\/help\/pictures\/[^/]+$/.test(path)

const isLogoOrIconPath: PathClass = (path) => /^\/(?:logo|[^/]+\.(?:ico|png|svg))$/.test(path)

/** The pictures that the site draws. They are the same for everyone, so the page cache keeps them. */
export const isDrawnPicturePath: PathClass = (path) =>
  isLinkPreviewPath(path) || isGeneratedCoverPath(path) || isMailCoverPath(path)

// For other sites

const isFeedPath: PathClass = (path) => /^\/(?:calendar\.ics|feed\.(?:xml|json))$/.test(path)

export const isEmbedPath: PathClass = (path) => path === '/embed'

/** What other sites may show: `/embed`, and pictures in link previews and webmail. */
export const isEmbeddablePath: PathClass = (path) =>
  isEmbedPath(path) || isDrawnPicturePath(path) || isUploadedPicturePath(path) || isLogoOrIconPath(path)

/** The pages that `/embed` links to, and the routes that take their RSVP and subscription forms. */
export const isReachedFromEmbed: PathClass = (path) =>
  /^\/(?:events(?:\/[^/]+)?|subscribe|api\/events\/[^/]+\/rsvps|api\/subscriptions)$/.test(path)

/** What scripts of any origin may read (CORS). */
export const allowsAnyOrigin: PathClass = (path) => isFeedPath(path) || path === '/api/events'

/** What is made for the public, and so is off on a site for members only, even for its members. */
export const isOffPath: PathClass = (path) =>
  isFeedPath(path) || isEmbedPath(path) || isLinkPreviewPath(path) || path === '/sitemap.xml'

// Pages

const isEventCalendarPath: PathClass = (path) => /^\/events\/[^/]+\/calendar\.ics$/.test(path)

/** Of the paths that need a member, those of pages, rather than of files or the API. They lead to the sign-in. */
export const isPagePath: PathClass = (path) =>
  ![isApiPath, isOffPath, isMailCoverPath, isUploadedPicturePath, isHelpPicturePath, isEventCalendarPath].some(
    (isOther) => isOther(path),
  )

/** Home, events, notes and the library's first page. Links from other sites lead to these. */
export const isCachedPagePath: PathClass = (path) => /^\/(?:(?:events|notes)(?:\/[^/]+)?|resources)?$/.test(path)

/** Home, events, notes and the library. Opening any of them changes nothing. */
export const isPrefetchedPath: PathClass = (path) =>
  path === '/' ||
  /^\/(?:events|tags|resources|resources\/item)(?:\/[^/]+)?$/.test(path) ||
  /^\/notes(?:\/[^/]+){0,2}$/.test(path)

export const isOrganizePath: PathClass = (path) => /^\/organize(?:\/|$)/.test(path)

const isEventBoardPath: PathClass = (path) => /^\/events\/[^/]+\/board(?:\/|$)/.test(path)

/** A page of an event's board, or of the practice board. */
export const isBoardPath: PathClass = (path) => isEventBoardPath(path) || /^\/practice(?:\/|$)/.test(path)

/** An event's board, or the short link to one. */
export const leadsToEventBoard: PathClass = (path) => isEventBoardPath(path) || path.startsWith('/b/')

/** The setup and the settings (for the logo), and the forms of events, series, notes and pages. */
export const takesPictures: PathClass = (path) =>
  path === '/welcome' ||
  /^\/organize\/(?:settings|events\/(?:new|[^/]+\/(?:edit|notes))|(?:series|library\/entries)\/[^/]+)$/.test(path)
