'use client'

import { usePathname } from 'next/navigation'
import { Fragment, type ReactNode, use } from 'react'
import { preload } from 'react-dom'
import { type Language, setSiteLanguage } from '#lib/language'
import { areaOfPath } from '#lib/translation/areas'
import { messagesOf } from '#lib/translation/t'

const requests = new Map<string, Promise<unknown>>()

/** If the catalog doesn't arrive, the page works in English. */
function fetchCatalog(url: string, language: Language): Promise<unknown> {
  const request =
    requests.get(url) ??
    fetch(url)
      .then(async (response) => Object.assign(messagesOf(language), await response.json()))
      .catch(() => null)
  requests.set(url, request)
  return request
}

type Props = { language: Language; version: string | undefined; children: ReactNode }

/** Holds back hydration and navigation until the browser has the catalog of the page's area. English has no `version`. */
export function Translations({ language, version, children }: Props): ReactNode {
  const url = `/translations/${language}.${areaOfPath(usePathname())}.${version}.json`
  if (typeof window !== 'undefined') {
    if (version) use(fetchCatalog(url, language))
    setSiteLanguage(language)
  } else if (version) preload(url, { as: 'fetch', crossOrigin: 'anonymous' })
  // The key renders everything again after a switch.
  return <Fragment key={language}>{children}</Fragment>
}
