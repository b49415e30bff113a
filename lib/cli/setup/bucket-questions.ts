import { tryBucket } from '#lib/cli/checks/bucket'
import { type Finding, problem } from '#lib/cli/checks/finding'
import { type BucketSettings, bucketSettingsOf } from '#lib/env'
import { checkBucketUrl, settingProblemsOf, withScheme } from '../../env-rules.mjs'
import type { Ask, Settings } from './questions.ts'

const introduction = `
A bucket keeps a daily copy of your data, in case this server is lost. Make a private one at any storage that speaks S3,
such as Backblaze, Cloudflare R2 or Hetzner. Its address is like s3.eu-central-003.backblazeb2.com/my-bucket.`

const noBucket = { BACKUP_BUCKET_URL: '', BACKUP_BUCKET_KEY_ID: '', BACKUP_BUCKET_SECRET: '', BACKUP_BUCKET_REGION: '' }

type BucketCheck = (settings: BucketSettings) => Promise<Finding>

/** Asks for a bucket that takes the site's copies. */
export function askForBucket(known: Settings, ask: Ask): Promise<Settings> {
  if (!known.BACKUP_BUCKET_URL) console.log(introduction)

  return askUntilBucketPasses(known, ask, tryBucket)
}

/** Returns the bucket's settings, which are empty for none. Only new answers are checked. */
export async function askUntilBucketPasses(known: Settings, ask: Ask, check: BucketCheck): Promise<Settings> {
  for (let answers = await askOnce(known, ask); ; answers = await askOnce(answers, ask)) {
    if (!answers.BACKUP_BUCKET_URL || isSameBucket(answers, known)) return answers

    const { status, text } = await checkAnswers(answers, check)
    if (status === 'fine') return answers

    console.log(text)
  }
}

export function isSameBucket(left: Settings, right: Settings): boolean {
  return Object.keys(noBucket).every((name) => (left[name] ?? '') === (right[name] ?? ''))
}

async function askOnce(known: Settings, ask: Ask): Promise<Settings> {
  const last = { ...noBucket, ...known }
  const howToSkip = last.BACKUP_BUCKET_URL ? 'or “none”' : 'Enter skips it'
  const typed = await ask(`The bucket’s address (${howToSkip})`, last.BACKUP_BUCKET_URL)
  if (/^(?:none|no|n|skip|)$/i.test(typed)) return noBucket

  const mistake = checkBucketUrl(typed)
  if (mistake) {
    console.log(`It ${mistake}.`)
    return askOnce(known, ask)
  }

  return {
    BACKUP_BUCKET_URL: withScheme(typed),
    BACKUP_BUCKET_KEY_ID: await ask('The key’s ID', last.BACKUP_BUCKET_KEY_ID),
    BACKUP_BUCKET_SECRET: (await ask('The secret key', last.BACKUP_BUCKET_SECRET, { secret: true })).trim(),
    BACKUP_BUCKET_REGION: last.BACKUP_BUCKET_REGION,
  }
}

async function checkAnswers(answers: Settings, check: BucketCheck): Promise<Finding> {
  const mistakes = settingProblemsOf(answers)
  const settings = bucketSettingsOf(answers)

  return settings && mistakes.length === 0 ? check(settings) : problem(mistakes.join('\n'))
}
