'use client'

import { Library } from 'lucide'
import { type ReactNode, useEffect, useState } from 'react'
import { Icon } from '#components/ui/icon.tsx'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

/** A link for organizers to the library resource with this URL or, if there is none, to the form that adds it. */
export function AddToLibraryLink({ address }: { address: string }): ReactNode {
  const [slug, setSlug] = useState<string>()
  useEffect(() => {
    fetch(paths.api.resourcesAt(address))
      .then((response) => response.json() as Promise<{ resources?: { slug: string }[] }>)
      .then(({ resources }) => setSlug(resources?.[0]?.slug))
      // If the lookup fails, keep showing "Add to library". The form also checks for an existing resource.
      .catch(() => undefined)
  }, [address])
  return (
    <a href={slug ? paths.resource(slug) : paths.suggest(address)} className="menu-item">
      <Icon of={Library} size={18} />
      {slug ? t('In the library') : t('Add to library')}
      <span className="sr-only">: {address}</span>
    </a>
  )
}
