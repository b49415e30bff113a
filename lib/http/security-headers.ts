import { isEmbeddablePath, isReachedFromEmbed } from '#lib/path-classes'

/**
 * The Content-Security-Policy of a page. Inline scripts and style elements need the nonce; style attributes are allowed,
 * for computed sizes such as a bar's width. Development also needs eval, and inline styles for Next's overlay.
 */
export function contentSecurityPolicy(nonce: string, options: { dev: boolean; https: boolean }): string {
  const script = `'self' 'nonce-${nonce}'${options.dev ? " 'unsafe-eval'" : ''}`
  const style = options.dev ? "'self' 'unsafe-inline'" : `'self' 'nonce-${nonce}'`
  return [
    "default-src 'self'",
    `script-src ${script}`,
    `style-src ${style}`,
    "style-src-attr 'unsafe-inline'",
    "img-src 'self' data:",
    "font-src 'self'",
    "connect-src 'self'",
    "object-src 'none'",
    "base-uri 'none'",
    "form-action 'self'",
    "frame-ancestors 'none'",
    ...(options.https ? ['upgrade-insecure-requests'] : []),
  ].join('; ')
}

/** The Content-Security-Policy of responses that are not pages. Nothing in them may run or load. */
const nonPagePolicy =
  "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'"

/**
 * The Content-Security-Policy of `/embed`, the only page that other sites may frame. It allows no scripts or forms.
 * It has no `frame-ancestors`, because even `*` refuses a parent without an origin, such as a sandboxed frame.
 */
export const embedPolicy =
  "default-src 'none'; img-src 'self'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'"

/** The Cross-Origin-Resource-Policy: other sites may embed only pictures, and `/embed`. */
export function crossOriginResourcePolicyOf(path: string): 'same-origin' | 'cross-origin' {
  return isEmbeddablePath(path) ? 'cross-origin' : 'same-origin'
}

/**
 * The Cross-Origin-Opener-Policy for a path. It is relaxed for pages reached from `/embed`: a tab opened from a
 * sandboxed iframe inherits the sandbox, and then refuses every response whose policy is `same-origin`.
 */
export function crossOriginOpenerPolicyOf(path: string): 'same-origin' | 'unsafe-none' {
  return isReachedFromEmbed(path) ? 'unsafe-none' : 'same-origin'
}

export function securityHeaders(https: boolean): [string, string][] {
  return [
    ['X-Content-Type-Options', 'nosniff'],
    ['X-Frame-Options', 'DENY'],
    ['Content-Security-Policy', nonPagePolicy],
    ['Referrer-Policy', 'strict-origin-when-cross-origin'],
    ['Permissions-Policy', 'camera=(), display-capture=(), geolocation=(), microphone=(), payment=(), usb=()'],
    // The HSTS header omits includeSubDomains, because other sites may live on this domain's subdomains.
    ...(https ? [['Strict-Transport-Security', 'max-age=63072000'] satisfies [string, string]] : []),
  ]
}
