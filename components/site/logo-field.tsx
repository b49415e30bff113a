'use client'

import { type ReactNode, useEffect, useRef } from 'react'
import { PictureField } from '#components/organize/picture-field.tsx'
import { Checkbox } from '#components/ui/field.tsx'
import { paths } from '#lib/paths'
import type { Failure } from '#lib/result'
import { t } from '#lib/translation/t'

type Props = { scope: string; version: number | null; failure: Failure | null; isRemoved: boolean }

/** The fields of Site settings that replace or remove the logo. */
export function LogoField({ scope, version, failure, isRemoved }: Props): ReactNode {
  const fields = useRef<HTMLDivElement>(null)
  const chosen = useRef<File | undefined>(undefined)
  const input = () => fields.current?.querySelector<HTMLInputElement>('input[type=file]')

  // React resets a form after its action, so an error in another field would lose the chosen picture.
  // biome-ignore lint/correctness/useExhaustiveDependencies: `input` only reads a ref
  useEffect(() => {
    const element = input()
    if (element && chosen.current && failure && !failure.fields?.logo) chooseFile(element, chosen.current)
    else if (failure) chosen.current = undefined
  }, [failure])

  return (
    <div ref={fields} className="grid gap-3">
      <PictureField
        name="logo"
        scope={scope}
        label={t('Logo')}
        optional
        hint={t('PNG, JPEG, or WebP, up to 25 MB.')}
        errors={failure?.fields?.logo}
        thumbnail={version === null ? null : paths.logo(version)}
        onChoose={() => {
          chosen.current = input()?.files?.[0]
        }}
      />
      <input type="hidden" name="logoSeen" value={version ?? 0} readOnly />
      {version === null ? null : (
        <Checkbox scope={scope} name="logoRemoved" label={t('Remove logo')} defaultChecked={isRemoved} />
      )}
    </div>
  )
}

function chooseFile(input: HTMLInputElement, file: File): void {
  const transfer = new DataTransfer()
  transfer.items.add(file)

  input.files = transfer.files
  input.dispatchEvent(new Event('change', { bubbles: true }))
}
