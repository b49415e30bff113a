'use client'

import type { ReactNode, SyntheticEvent } from 'react'
import { TextInput } from '#components/ui/field.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { UrlLookup } from '#domains/resources/suggestions/rules'
import { findUrls } from '#lib/markdown/urls'
import { paths } from '#lib/paths'
import { directionOf } from '#lib/text/unicode'
import { t } from '#lib/translation/t'

type Props = { typed: string; errors: string[] | undefined; variant?: 'primary' | 'secondary' }

/** Asks for a link, and leads to the form that adds or suggests it. A pasted link needs no press of the button. */
export function UrlLookupForm({ typed, errors, variant = 'primary' }: Props): ReactNode {
  return (
    <form key={typed} method="get" action={paths.suggest()} className="grid max-w-[46rem] justify-items-start gap-4">
      <div className="w-full">
        <TextInput
          scope="address"
          name="url"
          inputMode="url"
          autoCapitalize="none"
          label={t('Paste a link')}
          hint={t('We’ll look up its title and author right away.')}
          placeholder="https://"
          defaultValue={typed}
          errors={errors}
          onInput={submitIfLinkWasPasted}
          required
        />
      </div>
      <SubmitButton variant={variant}>{t('Continue')}</SubmitButton>
    </form>
  )
}

function submitIfLinkWasPasted({ nativeEvent, currentTarget: input }: SyntheticEvent<HTMLInputElement>): void {
  if (!(nativeEvent instanceof InputEvent) || nativeEvent.isComposing) return

  // The clipboard of a phone's keyboard doesn't report a paste, but inserts all its text at once.
  const inserted = nativeEvent.inputType === 'insertFromPaste' ? input.value : (nativeEvent.data ?? '')
  if (findUrls(inserted).length > 0) input.form?.requestSubmit()
}

/** The result of looking up a URL. Renders nothing if the URL is new and its page could be read. */
export function UrlLookupNotice({ found }: { found: UrlLookup }): ReactNode {
  if (found.is === 'in-library')
    return (
      <Notice title={t('That’s already in the library.')} className="mb-8">
        <p dir={directionOf(found.title)} className="wrap-anywhere">
          <TextLink href={paths.resource(found.slug)}>{found.title}</TextLink>
        </p>
      </Notice>
    )
  if (found.is === 'suggested')
    return (
      <Notice title={t('That’s been suggested already.')} className="mb-8">
        {t('An organizer will look at it.')}
      </Notice>
    )
  return found.read ? null : (
    <Notice title={t('We couldn’t read that page.')} className="mb-4">
      {t('Fill in its title yourself.')}
    </Notice>
  )
}
