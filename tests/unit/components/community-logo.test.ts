import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { afterAll, expect, it, vi } from 'vitest'
import { SiteFooter } from '#components/layout/site-footer.tsx'
import { SiteHeader } from '#components/layout/site-header.tsx'

// Other files have loaded these modules without the mock, or load them after this one.
vi.hoisted(() => vi.resetModules())
afterAll(() => void vi.resetModules())

// It needs the router of a page.
vi.mock('#components/layout/theme-switch.tsx', () => ({ ThemeSwitch: () => null }))

const site = { name: 'Tea Chat', contactEmail: null, theme: 'system', member: false, person: null } as const
const parts = {
  header: (logoUrl: string | null) => createElement(SiteHeader, { ...site, logoUrl }),
  footer: (logoUrl: string | null) => createElement(SiteFooter, { ...site, logoUrl, membersOnly: false }),
}

it.each(Object.entries(parts))("the %s has the community's logo at its own width, or our cup", (_name, part) => {
  const [theirs, ours] = [renderToStaticMarkup(part('/logo?v=1')), renderToStaticMarkup(part(null))]
  const image = /<img[^>]*>/.exec(theirs)?.[0]
  expect(image).toContain('src="/logo?v=1"')
  // A width or a square would squeeze a wide logo.
  expect(image).not.toMatch(/ width=|aspect-|\bw-/)
  expect(theirs).not.toContain('fill-coffee')
  expect(ours).toContain('fill-coffee')
})
