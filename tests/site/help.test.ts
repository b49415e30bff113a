import { globSync } from 'node:fs'
import { DomUtils, parseDocument } from 'htmlparser2'
import { expect, onTestFinished, test } from 'vitest'
import { helpSections } from '#components/layout/help-sections.ts'
import { newProgram } from '#tests/site/support/shared-site'

test('Help leads to every page of the manual, and each link, anchor and picture is there, also those of Organize', async () => {
  const request = await newProgram()
  onTestFinished(() => request.dispose())
  const addresses = new Set(['/help', '/help?q=waitlist', ...Object.values(helpSections)])
  const idsByPath = new Map<string, string[]>()

  /** Adds what a page refers to, and returns its ids. */
  async function open(path: string): Promise<string[]> {
    const answer = await request.get(path)
    expect(answer.status(), path).toBe(200)
    if (answer.headers()['content-type']?.startsWith('image/')) return []

    const html = await answer.text()
    expect(html, path).toContain('<meta name="robots" content="noindex"')

    const document = parseDocument(html)
    for (const { attribs } of DomUtils.findAll(() => true, DomUtils.getElementsByTagName('main', document))) {
      const address = attribs.href ?? attribs.src
      if (address && !URL.canParse(address)) addresses.add(address.startsWith('#') ? path + address : address)
    }

    return DomUtils.findAll(() => true, document.children).flatMap(({ attribs }) => attribs.id ?? [])
  }

  for (const address of addresses) {
    const [path = '', anchor] = decodeURI(address).split('#')
    const ids = idsByPath.get(path) ?? (await open(path))
    idsByPath.set(path, ids)

    if (anchor)
      expect
        .soft(
          ids.filter((id) => id === anchor),
          address,
        )
        .toHaveLength(1)
  }

  const files = globSync('**/*.md', { cwd: 'docs' })
  expect(files.filter((file) => !idsByPath.has(`/help/${file.slice(0, -'.md'.length)}`))).toEqual(['README.md'])
  expect(addresses).toContain('/help/pictures/phone.png')
  expect(await (await request.get('/sitemap.xml')).text()).not.toContain('/help')
})
