import { type ReactNode, useEffect, useRef, useState } from 'react'
import { Button } from '#components/ui/button.tsx'
import { DropZone } from '#components/ui/drop-zone.tsx'
import { TextArea } from '#components/ui/field.tsx'
import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'
import { SupportedFormats } from './supported-formats.tsx'

const peopleFiles = perLanguage(() => ({
  hint: t('CSV or Excel, from Google Forms, Luma, Meetup, or Eventbrite. Up to 50,000 rows.'),
  accept: '.csv,.tsv,.txt,.xlsx,.xls',
}))
const anyFiles = perLanguage(() => ({
  hint: t('A folder goes in as a ZIP file. Up to 20 MB. You’ll see a preview first.'),
  multiple: true,
}))

// Not translated: names and addresses.
const exampleAddresses = 'Ana Lima <ana@example.org>\nbo@example.org'

type Props = { onlyPeople: boolean; isBusy: boolean; onFiles: (files: File[]) => Promise<void> }

export function UploadFields({ onlyPeople, isBusy, onFiles }: Props): ReactNode {
  const pasted = useRef<HTMLTextAreaElement>(null)
  // The controls are disabled until hydration, since nothing would handle a file or a click before then.
  const [ready, setReady] = useState(false)
  useEffect(() => setReady(true), [])
  return (
    <div className="grid gap-6">
      <DropZone
        name="file"
        // Not translated: the key of a prompt.
        what={onlyPeople ? 'a file' : 'files'}
        disabled={!ready}
        label={t('Upload a file')}
        {...(onlyPeople ? peopleFiles() : anyFiles())}
        onFiles={async (files, input) => {
          if (files.length > 0) await onFiles(files)
          // Reset the input, so that the same file can be chosen again once it is corrected.
          input.value = ''
        }}
      />
      <TextArea
        ref={pasted}
        name="text"
        label={t('Or paste email addresses')}
        hint={t('From a spreadsheet, or the To line of an email.')}
        placeholder={exampleAddresses}
        rows={6}
        spellCheck={false}
        autoCapitalize="none"
        className="max-h-80 min-h-36"
      />
      <Button
        disabled={!ready || isBusy}
        className="justify-self-start"
        onClick={() => onFiles([new File([pasted.current?.value ?? ''], '')])}
      >
        {t('Preview')}
      </Button>
      {onlyPeople ? null : <SupportedFormats />}
    </div>
  )
}
